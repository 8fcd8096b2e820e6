import type { HttpAnswer } from '../../contracts/programs.ts';
import { ownPage } from '../nginx/pages.ts';

/** nginx's built-in page without the version, as the controllers configure it. */
export const page = (status: number, location?: string): HttpAnswer => ownPage(status, '', location);

/** The response to a plain HTTP request on a TLS port. Source: nginx 1.25 src/http/ngx_http_special_response.c. */
export const plainAtTls: HttpAnswer = {
  status: 400,
  body: `<html>
<head><title>400 The plain HTTP request was sent to HTTPS port</title></head>
<body>
<center><h1>400 Bad Request</h1></center>
<center>The plain HTTP request was sent to HTTPS port</center>
<hr><center>nginx</center>
</body>
</html>
`,
};
