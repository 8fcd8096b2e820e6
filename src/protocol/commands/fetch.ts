/** The largest file that a terminal command fetches from another host, in bytes. It's stored in the command log. */
export const MAX_FETCH_BYTES = 4 * 1024 * 1024;
/** How long a fetch may take once the user has allowed it, in real milliseconds. */
export const FETCH_TIMEOUT_MS = 30_000;

const GITHUB_FILE = /^https:\/\/(?:www\.)?github\.com\/([^/]+\/[^/]+)\/(?:blob|raw)\/([^?]+)/;
const DOCS_EXAMPLE = /^https:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/(?:([a-z]{2}(?:-[a-z]{2})?)\/)?(examples\/[^?]+)/;
const URL_PARTS = /^(https?):\/\/([a-z\d.-]+)(:\d{1,5})?((?:[/?][^#\s\\]*)?)(?:#\S*)?$/i;

/** Whether a host name means the computer that the browser runs on. */
export const isLoopback = (host: string): boolean => host === 'localhost' || host === '127.0.0.1';

/**
 * The address that the browser requests for a URL. Kubernetes' documentation examples and GitHub's file pages map to
 * raw.githubusercontent.com, which allows cross-origin requests. HTTP becomes HTTPS, except on this computer.
 * Returns undefined for other schemes, other IP addresses and a URL with a user name or password.
 */
export function sourceUrlOf(url: string): string | undefined {
  const match = URL_PARTS.exec(url);
  if (!match) return undefined;
  const [, scheme = '', name = '', port = '', path = ''] = match;
  const host = name.toLowerCase();
  if (Number(port.slice(1)) > 65_535) return undefined;
  if (isLoopback(host)) return `${scheme.toLowerCase()}://${host}${port}${path}`;
  // This also rules out IP addresses.
  if (!/[a-z][a-z\d-]*$/.test(host.slice(host.lastIndexOf('.') + 1))) return undefined;
  const secure = `https://${host}${/^:(80|443)$/.test(port) ? '' : port}${path}`;
  const example = DOCS_EXAMPLE.exec(secure);
  if (example)
    return `https://raw.githubusercontent.com/kubernetes/website/main/content/${example[1] ?? 'en'}/${example[2]}`;
  const file = GITHUB_FILE.exec(secure);
  return file ? `https://raw.githubusercontent.com/${file[1]}/${file[2]}` : secure;
}

/** The HTTP status of a rate limit. A class that shares one IP address can reach it with a correct URL. */
export const TOO_MANY_REQUESTS = 429;
