import type { MessageKind } from '../../../protocol/index.ts';

/** The message kinds in legend order. Each has a color and a shape. */
export const messageKinds: readonly MessageKind[] = [
  'request',
  'response',
  'watch',
  'heartbeat',
  'raft',
  'cri',
  'packet',
];

/** The current theme's color for each message kind, for drawing on a canvas. */
export function messageColours(element: Element): Readonly<Record<MessageKind, string>> {
  const style = getComputedStyle(element);
  const colours = messageKinds.map((kind) => [kind, style.getPropertyValue(`--message-${kind}`).trim()] as const);
  return Object.fromEntries(colours) as Record<MessageKind, string>;
}

/** SVG paths in a 12×12 view box. */
const shapes: Readonly<Record<MessageKind, string>> = {
  request: 'M6 1a5 5 0 1 0 .01 0',
  response: 'M6 1.8a4.2 4.2 0 1 0 .01 0',
  watch: 'M6 0l6 6-6 6-6-6Z',
  heartbeat: 'M6 2.6a3.4 3.4 0 1 0 .01 0',
  raft: 'M3 .8h6L12 6l-3 5.2H3L0 6Z',
  cri: 'M1.5 1.5h9v9h-9Z',
  packet: 'M6 .6 11.4 10H.6Z',
};

/** The marker shape of a message kind. */
export function MessageShape({ kind }: { readonly kind: MessageKind }) {
  return (
    <svg
      className={`messages__shape messages__shape--${kind}`}
      width={12}
      height={12}
      viewBox="0 0 12 12"
      aria-hidden="true"
    >
      <path d={shapes[kind]} />
    </svg>
  );
}
