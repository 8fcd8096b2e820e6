/** Elements that use letter keys for typing or for their own navigation. */
const FIELDS =
  'input, textarea, select, [contenteditable="true"], [role="combobox"], [role="dialog"], [role="menu"], [role="listbox"]';
const ARROW_CONTROLS = '[role="tab"], [role="slider"], [role="radio"], [role="separator"]';

interface CommandLine {
  /** What has been typed and not submitted. Undefined during a history search. */
  readonly input: string | undefined;
  /** Types one character, as if its key was pressed. */
  press(key: string): void;
}

/** The terminals' command lines, by the element that has the focus while the user types. */
export const commandLines = new WeakMap<EventTarget, CommandLine>();

const isIn = (target: EventTarget | null, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** Whether the key was pressed in an element that matches the selector. */
export const isPressedIn = ({ target }: KeyboardEvent, selector: string): boolean => isIn(target, selector);

/** Whether the target handles key presses itself, so that page shortcuts shouldn't apply. */
export const takesLetters = (target: EventTarget | null): boolean => isIn(target, FIELDS);

/** Whether the focused element needs this key for editing or for its own navigation. */
export function takesKey(event: KeyboardEvent): boolean {
  const { key, target, shiftKey, isComposing } = event;
  const isPaging = key === 'PageUp' || key === 'PageDown' || key === 'F5';
  const line = target && commandLines.get(target);
  if (line) {
    // Up and Down recall earlier commands, and Shift with Page Up or Page Down scrolls.
    if (isComposing || (shiftKey && key !== 'F5')) return true;
    return !isPaging && !(/^Arrow(Left|Right)$/.test(key) && line.input === '');
  }
  // A radio button uses the arrow keys and Space, but no letters or punctuation.
  if (isIn(target, '.guide input[type="radio"]')) return !isPaging && !/^[a-z.`/?]$/i.test(key);
  return takesLetters(target) || (key.startsWith('Arrow') && isIn(target, ARROW_CONTROLS));
}

/** The elements that Space activates or moves. */
export const TAKES_SPACE =
  'button, a, summary, [role="button"], [role="tab"], [role="slider"], [role="separator"], [data-target]';
