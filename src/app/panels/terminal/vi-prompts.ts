import type { CodeMirror } from '@replit/codemirror-vim';
import { changeCase, translateCommand, translateSearch } from './vi-patterns.ts';

type KeyHandler = (event: KeyboardEvent, text: string, close: (recalled?: string) => void) => unknown;

/** What was typed for each translation, because the library's history has the translations. */
const typedFor = new Map<string, string>();

/** Undefined for an invalid pattern. */
function translationOf(typed: string, prompt: string): string | undefined {
  try {
    const translation = prompt === ':' ? translateCommand(typed) : translateSearch(typed, prompt);
    typedFor.set(translation, typed);
    return translation;
  } catch {
    return undefined;
  }
}

function translatePrompts(cm: CodeMirror, onInvalid: () => void): void {
  const openDialog = cm.openDialog.bind(cm);
  cm.openDialog = (template, onEnter, options: Record<'onKeyDown' | 'onKeyUp', KeyHandler>) => {
    const prompt = template.textContent.charAt(0);
    if (!':/?'.includes(prompt)) return openDialog(template, onEnter, options);
    // A search has a switch between the library's own two syntaxes.
    template.children[1]?.remove();
    const translating =
      (handle: KeyHandler): KeyHandler =>
      (event, typed, close) =>
        handle(event, translationOf(typed, prompt) ?? typed, (recalled) =>
          close(recalled && (typedFor.get(recalled) ?? recalled)),
        );
    const enter = (typed: string): void => {
      const translation = translationOf(typed, prompt);
      if (translation === undefined) onInvalid();
      else onEnter?.(translation);
    };
    return openDialog(template, enter, {
      ...options,
      onKeyDown: translating(options.onKeyDown),
      onKeyUp: translating(options.onKeyUp),
    });
  };
}

/** Makes an editor's `/`, `?`, `:s` and `:g` take Vim's patterns. */
export function acceptVimPatterns(cm: CodeMirror, onInvalid: () => void): void {
  translatePrompts(cm, onInvalid);
  const [openNotification, getSearchCursor] = [cm.openNotification.bind(cm), cm.getSearchCursor.bind(cm)];
  cm.openNotification = (template, options) => {
    // These messages quote the translation.
    const [, message] = /^(.*?)( for( pattern:)?)? \/.*\(set nopcre/.exec(template.textContent ?? '') ?? [];
    if (message) template.textContent = message;
    return openNotification(template, options);
  };
  cm.getSearchCursor = (query, position) => {
    const cursor = getSearchCursor(query, position);
    return {
      ...cursor,
      replace: (text) => cursor.replace(changeCase(text)),
      // The library would insert "undefined" for a group that didn't match.
      get match() {
        return cursor.match && (cursor.match.map((group) => group ?? '') as typeof cursor.match);
      },
    };
  };
}
