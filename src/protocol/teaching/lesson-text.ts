/**
 * Whether a text is meant as a lesson or its translation, even with mistakes: it has the format's version, a step, or
 * front matter with one of the format's own keys. A lesson inside a ConfigMap is indented, so it doesn't count.
 */
export const isLessonText = (text: string): boolean =>
  /^\uFEFF?["']?kubeglass["']?:\s*["']?\d|^```ya?ml step\b/m.test(text) ||
  (/^\s*---/.test(text) && /^(kubeglass:|translation: *\w)/m.test(text));

/** For places without a page. It continues a sentence that starts with the file. */
export const IS_LESSON = 'is a lesson; open it in the page under Learn, or run "kubeglass lesson check"';
