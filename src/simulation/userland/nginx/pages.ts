import type { HttpAnswer } from '../../contracts/programs.ts';

/** Source: nginx 1.27 src/http/ngx_http_special_response.c. */
const titles: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Authorization Required',
  402: 'Payment Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  408: 'Request Time-out',
  409: 'Conflict',
  410: 'Gone',
  413: 'Request Entity Too Large',
  414: 'Request-URI Too Large',
  415: 'Unsupported Media Type',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/**
 * Returns nginx's built-in page for a status, or an empty body if it has none. `version` is '' with `server_tokens
 * off`.
 */
export function ownPage(status: number, version: string, location?: string): HttpAnswer {
  const title = titles[status] === undefined ? undefined : `${status} ${titles[status]}`;
  const server = version === '' ? 'nginx' : `nginx/${version}`;
  const body =
    title === undefined
      ? ''
      : `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>${server}</center>\r\n</body>\r\n</html>\r\n`;
  return { status, body: body.replaceAll('\r', ''), ...(location === undefined ? {} : { location }) };
}
