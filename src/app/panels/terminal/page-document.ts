import DOMPurify from 'dompurify';
import { styleNonce } from '../../ui/style-nonce.ts';

const POLICY = `default-src 'none'; style-src 'nonce-${styleNonce}'; base-uri 'none'; form-action 'none'`;
const URL_ATTRIBUTES = ['href', 'src', 'srcset', 'action', 'background', 'poster', 'cite'];
const DEFAULT_STYLE =
  'a{color:LinkText;text-decoration:underline}body{max-width:calc(100% - 16px);overflow-wrap:anywhere}';

/** Simulated responses have no Content-Type, so the body decides. JSON that contains markup is still text. */
export const isHtml = (body: string): boolean =>
  !/^\s*[[{"]/.test(body) &&
  /<(!doctype html|html|body|h[1-6]|p|br|hr)[\s/>]|<\/(a|b|i|div|span|pre|ul|table)>/i.test(body);

/**
 * A response as the `srcdoc` of a sandboxed frame. The sandbox stops scripts, and the policy stops downloads. Neither
 * stops a click on a link or a DNS prefetch, so everything that holds a URL is removed too.
 */
export function pageDocument(html: string): string {
  // The parser reports each style element that lacks the page's nonce as a policy violation.
  const root = DOMPurify.sanitize(html.replace(/<style(?=[\s>])/gi, `<style nonce="${styleNonce}"`), {
    WHOLE_DOCUMENT: true,
    RETURN_DOM: true,
    USE_PROFILES: { html: true },
    FORBID_TAGS: ['template'],
    FORBID_ATTR: URL_ATTRIBUTES,
  }) as HTMLElement;
  // The frame inherits the page's policy, which blocks style attributes. Rules in a style element replace them.
  const rules = [...root.querySelectorAll('[style]')].map((element, i) => {
    const declarations = element.getAttribute('style')!.replaceAll('<', '');
    element.removeAttribute('style');
    element.setAttribute('data-style', String(i));
    return `[data-style="${i}"]:not(#\\0){${declarations}}`;
  });
  for (const style of root.querySelectorAll('style')) style.setAttribute('nonce', styleNonce);
  const head = `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
  return `<!doctype html>${head}<style nonce="${styleNonce}">${DEFAULT_STYLE}${rules.join('')}</style>${root.outerHTML}`;
}
