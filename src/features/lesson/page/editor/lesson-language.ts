import { commonmarkLanguage, markdownKeymap, pasteURLAsLink } from '@codemirror/lang-markdown';
import { yamlFrontmatter, yamlLanguage } from '@codemirror/lang-yaml';
import { Language, LanguageSupport } from '@codemirror/language';
import { Prec } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { parseCode, type MarkdownParser } from '@lezer/markdown';

const parser = (commonmarkLanguage.parser as MarkdownParser).configure(
  parseCode({ codeParser: (info) => (/^(yaml|step)(\s|$)/.test(info) ? yamlLanguage.parser : null) }),
);

/**
 * Markdown with YAML in the front matter and in `yaml` and `step` blocks. It doesn't use CodeMirror's `markdown()`,
 * which includes parsers for HTML, CSS and JavaScript. In a lesson, HTML is plain text.
 */
export const lessonLanguage = yamlFrontmatter({
  content: new LanguageSupport(new Language(commonmarkLanguage.data, parser, [], 'markdown'), [
    pasteURLAsLink,
    Prec.high(keymap.of(markdownKeymap)),
  ]),
});
