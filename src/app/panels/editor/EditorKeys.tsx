import { cursorCharLeft, cursorCharRight, indentLess, indentMore } from '@codemirror/commands';
import type { EditorView } from '@codemirror/view';
import type { RefObject } from 'react';
import { signKeys, TouchKeys } from '../TouchKeys.tsx';

/** The extra keys of an editor on a touch screen. */
export function EditorKeys({ view }: { readonly view: RefObject<EditorView | null> }) {
  const type = (text: string): void =>
    view.current!.dispatch(view.current!.state.replaceSelection(text), {
      userEvent: 'input.type',
      scrollIntoView: true,
    });
  const keys = {
    outdent: () => indentLess(view.current!),
    indent: () => indentMore(view.current!),
    ...signKeys(type),
    left: () => cursorCharLeft(view.current!),
    right: () => cursorCharRight(view.current!),
    done: () => view.current!.contentDOM.blur(),
  };
  return <TouchKeys keys={keys} />;
}
