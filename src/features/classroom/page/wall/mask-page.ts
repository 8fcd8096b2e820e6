const SHOWN_ATTRIBUTES = ['title', 'aria-label', 'aria-description', 'data-text'];
const WATCHED = { subtree: true, childList: true, characterData: true, attributeFilter: SHOWN_ATTRIBUTES };
/** An editor would take the masked text for the user's input, and a terminal's rows have a fixed width. */
const UNMASKED = '.cm-editor, .xterm, textarea, style, script';

/** The text nodes and the shown attributes in a subtree. */
function* textsIn(node: Node): Generator<Node> {
  if (!(node instanceof Element)) return yield node;
  if (node.matches(UNMASKED)) return;
  for (const name of SHOWN_ATTRIBUTES) if (node.hasAttribute(name)) yield node.getAttributeNode(name)!;
  for (const child of node.childNodes) yield* textsIn(child);
}

function changedBy({ target, addedNodes, type }: MutationRecord): Node[] {
  if ((target instanceof Element ? target : target.parentElement)?.closest(UNMASKED)) return [];
  return (type === 'childList' ? [...addedNodes] : [target]).flatMap((node) => [...textsIn(node)]);
}

/**
 * Masks the page's text before it's painted. Only the DOM changes, so controls still act on the real names. `mask` must
 * leave its own results as they are. Returns a function that stops, and restores the text.
 */
export function maskPage(mask: (text: string) => string): () => void {
  const originals = new WeakMap<Node, string>();
  const apply = (node: Node): void => {
    const text = node.nodeValue ?? '';
    const shown = mask(text);
    if (shown === text) return;
    originals.set(node, text);
    node.nodeValue = shown;
  };
  const observer = new MutationObserver((records) => records.flatMap(changedBy).forEach(apply));
  for (const node of textsIn(document.body)) apply(node);
  observer.observe(document.body, WATCHED);
  return () => {
    observer.disconnect();
    for (const node of textsIn(document.body)) {
      const text = originals.get(node);
      if (text !== undefined && node.nodeValue === mask(text)) node.nodeValue = text;
    }
  };
}
