import type { Environment } from '@marcbachmann/cel-js';

/** A parsed absolute URL or path. The simulation has no global `URL`, so it has its own parser. */
class Url {
  readonly scheme: string;
  readonly host: string;
  readonly path: string;
  readonly search: string;

  private constructor([, scheme = '', host = '', path = '', search = '']: readonly (string | undefined)[]) {
    this.scheme = scheme.toLowerCase();
    this.host = host;
    this.path = path;
    this.search = search;
  }

  static parse(text: string): Url | undefined {
    const absolute =
      /^([A-Za-z][A-Za-z0-9+.-]*):\/\/(?:[^/?#@\s]*@)?(\[[0-9A-Fa-f:.]+\](?::\d*)?|[^/?#\s:]*(?::\d*)?)((?:\/[^?#\s]*)?)(?:\?([^#\s]*))?(?:#\S*)?$/.exec(
        text,
      );
    const path = /^()()(\/[^?#\s]*)(?:\?([^#\s]*))?(?:#\S*)?$/.exec(text);
    const match = absolute ?? path;
    return match === null ? undefined : new Url(match);
  }

  get port(): string {
    return /:(\d*)$/.exec(this.host.replace(/^\[.*\]/, ''))?.[1] ?? '';
  }

  get hostname(): string {
    return this.host.startsWith('[') ? this.host.slice(1, this.host.indexOf(']')) : this.host.replace(/:\d*$/, '');
  }

  get query(): Readonly<Record<string, string[]>> {
    const query: Record<string, string[]> = {};
    for (const pair of this.search.split('&')) {
      if (pair === '') continue;
      const [key = '', value = ''] = pair.split('=');
      (query[unescape(key)] ??= []).push(unescape(value));
    }
    return query;
  }
}

const unescape = (text: string): string => decodeURIComponent(text.replaceAll('+', ' '));

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/cel/library/urls.go. */
export function registerUrls(environment: Environment): void {
  const type = 'kubernetes.URL';
  environment
    .registerType(type, { ctor: Url as unknown as new () => Url, fields: {} })
    .registerFunction('isURL(string): bool', (text: string) => Url.parse(text) !== undefined)
    .registerFunction(`url(string): ${type}`, (text: string) => {
      const url = Url.parse(text);
      if (url === undefined)
        throw new Error(`URL parse error during conversion from string: parse "${text}": invalid URI for request`);
      return url;
    })
    .registerFunction(`${type}.getScheme(): string`, ({ scheme }: Url) => scheme)
    .registerFunction(`${type}.getHost(): string`, ({ host }: Url) => host)
    .registerFunction(`${type}.getHostname(): string`, ({ hostname }: Url) => hostname)
    .registerFunction(`${type}.getPort(): string`, ({ port }: Url) => port)
    .registerFunction(`${type}.getEscapedPath(): string`, ({ path }: Url) => path)
    .registerFunction(`${type}.getQuery(): map<string, list<string>>`, ({ query }: Url) => query);
}
