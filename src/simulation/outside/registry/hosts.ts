/**
 * Whether registries are assumed to exist under this top-level domain, in addition to country codes. The list is inside
 * a function because the first render doesn't need it.
 */
const isDomain = (name: string): boolean =>
  ` com net org io dev app aws google cloud info biz edu gov mil int xyz tech online site store shop team tools works zone systems services software solutions network
  computer company digital engineering space world run page new ai co me sh gg so to fm ly eu uk us de fr nl be at ch it es pt pl cz sk hu ro bg gr se no fi
  dk is ie ee lv lt lu li si hr rs ba mk al ua by ru kz uz ge am az tr il ae sa qa eg za ke ng gh ma tn in pk bd lk np cn hk tw jp kr kp sg my th vn ph id au
  nz ca mx br ar cl pe uy ec ve cr pa cu do pr `
    .split(/\s+/)
    .includes(name);

const RESERVED = /(^|\.)(example|test|invalid|localhost|local|internal|lan|home|corp|intranet|svc|cluster)$/;
/** Example domains. Only the bare domains resolve, and they serve a page that isn't a registry. */
const EXAMPLES = /(^|\.)example\.(com|net|org)$/;
const ADDRESS = /^\d{1,3}(\.\d{1,3}){3}$/;

/** Why a host such as `localhost:5000` can't serve images. */
export interface NoRegistry {
  /** The client's connection error: `dial tcp: lookup registry.example: no such host`. */
  readonly problem?: string;
  /** The host responds but has no images. */
  readonly isEmpty?: boolean;
}

/**
 * Returns why a host has no registry, or undefined if it may have one, like `ghcr.io`. Names that RFC 2606 and 6761
 * reserve for examples and private networks don't resolve, nor do names with an unknown top-level domain.
 */
export function noRegistryAt(host: string): NoRegistry | undefined {
  if (host === 'docker.io') return undefined;
  const [name, port = '443'] = host.toLowerCase().split(':');
  if (name === 'localhost' || name === '127.0.0.1')
    return { problem: `dial tcp 127.0.0.1:${port === '443' ? '80' : port}: connect: connection refused` };
  if (ADDRESS.test(name)) return { problem: `dial tcp ${name}:${port}: i/o timeout` };
  if (/^example\.(com|net|org)$/.test(name)) return { isEmpty: true };
  const isKnown = !RESERVED.test(name) && !EXAMPLES.test(name) && isDomain(name.slice(name.lastIndexOf('.') + 1));
  return name.includes('.') && isKnown ? undefined : { problem: `dial tcp: lookup ${name}: no such host` };
}
