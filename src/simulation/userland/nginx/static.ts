import type { HttpAnswer } from '../../contracts/programs.ts';
import { type Scope, setting } from './site.ts';
import { filled, type Visit } from './visit.ts';

/** A response, a status that has no page yet, or an internal redirect to the path `again`. */
export type Outcome = HttpAnswer | number | { readonly again: string };

/** Maps a URI to a file. `root` is followed by the whole URI, while `alias` replaces the location's prefix. */
function fileFor(visit: Visit, scope: Scope, uri: string): string {
  const alias = scope[0].find(({ name }) => name === 'alias');
  if (alias) return filled(alias.args[0], visit) + uri.slice(prefixOf(visit, scope).length);
  return `${filled(setting(scope, 'root')?.[0] ?? '/etc/nginx/html', visit).replace(/\/$/, '')}${uri}`;
}

/** Returns the location's path prefix, or '' for a regex location. */
export function prefixOf({ server }: Visit, scope: Scope): string {
  const all = scope.slice(1).flatMap((block) => block);
  const own = [...all, ...server.flat()].find(({ name, block }) => name === 'location' && block === scope[0]);
  return own && !/^[~]/.test(own.args[0]) ? own.args.at(-1)! : '';
}

const normal = (path: string): string => path.replace(/\/+/g, '/');

/**
 * Serves static files. Source: nginx 1.27 src/http/modules/ngx_http_{static,index,autoindex}_module.c and
 * ngx_http_core_module.c (behavior only).
 */
export function serveFile(visit: Visit, scope: Scope): Outcome {
  const { around, request } = visit;
  if (request.method !== 'GET' && request.method !== 'HEAD') return 405;
  const tries =
    scope[0].find(({ name }) => name === 'try_files') ?? scope.at(-2)?.find(({ name }) => name === 'try_files');
  let { uri } = visit;
  if (tries) {
    const [last, ...others] = [...tries.args].reverse();
    const found = others.reverse().find((one) => {
      const path = normal(fileFor(visit, scope, filled(one, visit)));
      return one.endsWith('/') ? isDirectory(visit, path) : around.files.read(path) !== undefined;
    });
    if (found === undefined) return last.startsWith('=') ? Number(last.slice(1)) : { again: filled(last, visit) };
    uri = filled(found, visit);
  }
  const path = normal(fileFor(visit, scope, uri));
  if (uri.endsWith('/')) return directory(visit, scope, path);
  const text = around.files.read(path);
  if (text !== undefined) return served(visit, path, text);
  if (isDirectory(visit, path)) return { status: 301, body: '', location: `http://${request.host}${uri}/` };
  around.complain(`open() "${path}" failed (2: No such file or directory)`);
  return 404;
}

function served({ around }: Visit, path: string, body: string): Outcome {
  if (!around.isForbidden?.(path)) return { status: 200, body };
  around.complain(`open() "${path}" failed (13: Permission denied)`);
  return 403;
}

const isDirectory = ({ around }: Visit, path: string): boolean =>
  around.files.list(path.replace(/(.)\/$/, '$1')) !== undefined;

function directory(visit: Visit, scope: Scope, path: string): Outcome {
  const { around, uri } = visit;
  for (const index of setting(scope, 'index') ?? ['index.html']) {
    const file = normal(`${path}${filled(index, visit)}`);
    const text = around.files.read(file);
    if (text !== undefined) return served(visit, file, text);
  }
  const names = around.files.list(path.replace(/(.)\/$/, '$1'));
  if (names === undefined) {
    around.complain(`"${path}index.html" is not found (2: No such file or directory)`);
    return 404;
  }
  if (setting(scope, 'autoindex')?.[0] !== 'on') {
    around.complain(`directory index of "${path}" is forbidden`);
    return 403;
  }
  const lines = names.map((name) => {
    const shown = isDirectory(visit, `${path}${name}`) ? `${name}/` : name;
    return `<a href="${shown}">${shown}</a>\n`;
  });
  const title = `Index of ${uri}`;
  return {
    status: 200,
    body: `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1><hr><pre><a href="../">../</a>\n${lines.join('')}</pre><hr></body>\n</html>\n`,
  };
}
