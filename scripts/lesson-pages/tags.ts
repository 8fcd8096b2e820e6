export const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);

/** An opening tag. */
export function tag(name: string, attributes: Record<string, string>): string {
  const pairs = Object.entries(attributes).map(([key, value]) => ` ${key}="${escapeHtml(value)}"`);
  return `<${name}${pairs.join('')}>`;
}

export const link = (href: string, text: string, attributes: Record<string, string> = {}): string =>
  `${tag('a', { href, ...attributes })}${escapeHtml(text)}</a>`;
