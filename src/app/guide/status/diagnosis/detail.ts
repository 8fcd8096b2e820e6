const MAX_LENGTH = 220;
/** What each layer of a container runtime puts before the error that it passes on. */
const WRAPPERS = /(?<=: )(?:rpc error: code = \w+ desc = |failed to [^:"]*(?:"[^"]*")?: )+/;

/** The words that fit in half of the limit, but at least one. */
function fitting(words: readonly string[]): string[] {
  let length = 0;
  return words.filter((word, index) => (length += word.length + 1) <= MAX_LENGTH / 2 || index === 0);
}

/** Shortens Kubernetes' message to whole words. Both ends stay, because a wrapped error ends with its cause. */
export function shortDetail(message: string): string {
  if (message.length <= MAX_LENGTH / 2) return message;
  const detail = message.replace(WRAPPERS, '… ');
  if (detail.length <= MAX_LENGTH) return detail;
  const words = detail.split(' ');
  const head = fitting(words);
  const tail = fitting(words.slice(head.length).reverse()).reverse();
  if (head.length + tail.length === words.length) return detail;
  return [...head, '…', ...tail].join(' ').replace('… …', '…');
}
