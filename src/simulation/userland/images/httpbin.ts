import { compareStrings } from '../../apimachinery/equality.ts';
import type { HttpAnswer, HttpRequest, ProgramSpec } from '../../contracts/programs.ts';
import type { Family } from './image.ts';
import { combined, mebibytes } from './serve.ts';
import { web } from './web.ts';
import { bodyOfType, capitalizedHeaders, fieldsOf, jsonBodyOf } from './request-headers.ts';
import { serverProgram } from './server-program.ts';
import { httpbinSettings } from './server-support.ts';
import { missingPage } from './placeholder.ts';

/** httpbin, which echoes the request or returns the response that the path asks for. The Go version listens on 8080. */
export const httpbin: Family = (_tag, repository) => {
  const port = repository.endsWith('go-httpbin') ? 8080 : 80;
  return {
    entrypoint: ['httpbin'],
    programs: {
      httpbin: serverProgram({ support: httpbinSettings, variables: 'PORT PREFIX' }, (call) =>
        web(call, {
          ports: [port],
          startUpUs: 600_000,
          page: (request) => page(request, call.io.spec),
          line: (request, answer) => combined(call.io, request, answer),
          end: { exitCode: 0, afterUs: 50_000 },
        }),
      ),
    },
    needs: { memoryBytes: mebibytes(40), cpuMillicores: 1, requestCpuUs: 800 },
  };
};

const json = (value: object): string => `${JSON.stringify(value, undefined, 2)}\n`;

function bodyOf(request: HttpRequest): object {
  const form = bodyOfType(request, 'x-www-form-urlencoded');
  const data = form === undefined ? (request.data ?? '') : '';
  return { data, form: Object.fromEntries(fieldsOf(form ?? '')), json: jsonBodyOf(request) ?? null };
}

const OTHER_PATHS = `absolute-redirect base64 basic-auth bearer brotli bytes cache cookies deflate delay deny digest-auth drip
  encoding etag forms gzip hostname html image json links range redirect redirect-to relative-redirect response-headers
  robots.txt stream stream-bytes uuid xml`;

function page(request: HttpRequest, spec: ProgramSpec): HttpAnswer | string {
  const { path, method, host, agent, source } = request;
  const [plain, query = ''] = path.split('?');
  const [, first, second] = plain.split('/');
  const headers = Object.fromEntries(capitalizedHeaders(request).sort(([a], [b]) => compareStrings(a, b)));
  const args = Object.fromEntries(fieldsOf(query));
  switch (first) {
    case '':
      return '<!DOCTYPE html>\n<html lang="en">\n<head><title>httpbin.org</title></head>\n</html>\n';
    case 'status':
      return { status: Number(second) || 400, body: second === '418' ? '\n    -=[ teapot ]=-\n' : '' };
    case 'headers':
      return json({ headers });
    case 'ip':
      return json({ origin: source });
    case 'user-agent':
      return json({ 'user-agent': agent });
    case 'get':
    case 'post':
    case 'put':
    case 'patch':
    case 'delete':
    case 'anything':
      if (first !== 'anything' && first !== method.toLowerCase()) return { status: 405, body: '' };
      return json({
        args,
        ...(first === 'get' ? {} : bodyOf(request)),
        headers,
        origin: source,
        url: `http://${host}${path}`,
      });
    default:
      return missingPage(spec, path, OTHER_PATHS, '');
  }
}
