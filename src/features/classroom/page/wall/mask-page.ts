import type { TextMask } from '../../../../app/kit/names/label-mask.ts';
import './mask-page.css';

const SHOWN_ATTRIBUTES = ['title', 'aria-label', 'aria-description', 'data-text', 'placeholder'];
const WATCHED = {
  subtree: true,
  childList: true,
  characterData: true,
  attributeFilter: [...SHOWN_ATTRIBUTES, 'value'],
};
/** An editor would take the masked text for the user's input, so it applies the mask itself. */
const UNMASKED = '.cm-content, textarea, style, script';
const TERMINAL = '.xterm-rows';

/** The text nodes and the shown attributes in a subtree, without the elements that match `skipped`. */
function* textsIn(node: Node, skipped: string): Generator<Node> {
  if (!(node instanceof Element)) return yield node;
  if (node.matches(skipped)) return;
  for (const name of SHOWN_ATTRIBUTES) if (node.hasAttribute(name)) yield node.getAttributeNode(name)!;
  for (const child of node.childNodes) yield* textsIn(child, skipped);
}

const elementOf = (node: Node): Element | null => (node instanceof Element ? node : node.parentElement);

/** Masks the page's text before it's painted. Only the DOM changes, so controls still act on the real names. */
export class PageMask {
  private readonly masked = new WeakMap<Node, { readonly original: string; readonly shown: string }>();
  private readonly observer = new MutationObserver((records) => this.changed(records));
  private readonly mask: TextMask;

  constructor(mask: TextMask) {
    this.mask = mask;
    this.maskText(document.body);
    document.querySelectorAll(TERMINAL).forEach((screen) => this.maskTerminal(screen));
    this.maskFields();
    this.observer.observe(document.body, WATCHED);
    addEventListener('input', this.maskFields, true);
  }

  /** Stops, and restores the text. */
  remove(): void {
    this.observer.disconnect();
    removeEventListener('input', this.maskFields, true);
    for (const node of textsIn(document.body, UNMASKED)) this.show(node, this.originalOf(node));
    for (const field of document.querySelectorAll('[data-masked]')) field.removeAttribute('data-masked');
  }

  private changed(records: readonly MutationRecord[]): void {
    const screens = new Set(records.map(({ target }) => elementOf(target)?.closest(TERMINAL)));
    for (const screen of screens) if (screen) this.maskTerminal(screen);
    for (const { target, addedNodes, type } of records)
      if (!elementOf(target)?.closest(`${UNMASKED}, ${TERMINAL}`))
        for (const node of type === 'childList' ? addedNodes : [target]) this.maskText(node);
    this.maskFields();
  }

  private maskText(root: Node): void {
    const { pattern, replace } = this.mask;
    for (const node of textsIn(root, `${UNMASKED}, ${TERMINAL}`))
      this.show(node, this.originalOf(node).replace(pattern, replace));
  }

  /** A name can be split between colors and rows, and must keep its length. The longest rows may have wrapped. */
  private maskTerminal(screen: Element): void {
    const columns = Math.max(...[...screen.children].map((row) => row.textContent.length));
    const parts = [...screen.children].flatMap((row) => [
      ...[...textsIn(row, UNMASKED)].map((node) => ({ node, text: this.originalOf(node) })),
      { node: undefined, text: row.textContent.length < columns ? '\n' : '' },
    ]);
    const whole = parts.map(({ text }) => text).join('');
    const shown = whole.replace(this.mask.pattern, (name) => name.replace(/(?<=^student-).*|^(?!student-).*/, bullets));
    let at = 0;
    for (const { node, text } of parts) {
      if (node) this.show(node, shown.slice(at, at + text.length));
      at += text.length;
    }
  }

  /** A field can't show other text than its value, so one with a name looks like a password field. */
  private readonly maskFields = (): void => {
    for (const field of document.querySelectorAll<HTMLInputElement>('input, textarea'))
      field.toggleAttribute('data-masked', field.value.search(this.mask.pattern) >= 0);
  };

  private originalOf(node: Node): string {
    const known = this.masked.get(node);
    return known?.shown === node.nodeValue ? known.original : (node.nodeValue ?? '');
  }

  private show(node: Node, shown: string): void {
    if (shown === node.nodeValue) return;
    this.masked.set(node, { original: this.originalOf(node), shown });
    node.nodeValue = shown;
  }
}

const bullets = (text: string): string => '•'.repeat(text.length);
