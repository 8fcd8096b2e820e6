import type { Directive } from './syntax.ts';

/** Families of directives, by name prefix. */
const FAMILIES =
  /^(proxy|fastcgi|uwsgi|scgi|grpc|ssl|gzip|gunzip|auth|limit|client|keepalive|sub_filter|log|open|open_file|perl|js|mail|memcached|mirror|mp4|flv|http2|http3|quic|real_ip|satisfy|secure_link|session|slice|smtp|pop3|imap|split|spdy|ssi|status|stub|userid|image_filter|geoip|xslt|dav|charset|add|expires|random|ip|least|hash|send|reset|large_client|error|resolver|worker|lingering|postpone|read|recursive|rewrite|server_tokens|server_name|thread|types|underscores|uninitialized|variables|worker|map_hash|output|ignore|if_modified|msie|max|merge|chunked|connection|disable|directio|aio|absolute|accept|access|ancient|api|etag|early|browser|modern|master|lock|pcre|debug|daemon)(_|$)/;
const NAMES = new Set(
  `alias allow autoindex autoindex_exact_size autoindex_format autoindex_localtime break default_type deny empty_gif env events geo http if include index internal listen load_module
 location map multi_accept pid port_in_redirect preread_buffer_size return root sendfile sendfile_max_chunk server set set_real_ip_from source_charset stream strict_host_check
 tcp_nodelay tcp_nopush timer_resolution trailer try_files upstream use user valid_referers zone absolute_redirect override_charset server_names_hash_bucket_size
 server_names_hash_max_size variables_hash_bucket_size`.split(/\s+/),
);
const BLOCKS = new Set([
  'events',
  'http',
  'server',
  'location',
  'upstream',
  'map',
  'geo',
  'types',
  'if',
  'limit_except',
  'split_clients',
  'stream',
  'mail',
  'match',
]);
/** The contexts in which a directive is allowed. */
const PLACES: Readonly<Record<string, readonly string[]>> = {
  http: ['main'],
  events: ['main'],
  server: ['http', 'upstream', 'stream', 'mail'],
  location: ['server', 'location'],
  upstream: ['http', 'stream'],
  proxy_pass: ['location', 'if', 'limit_except', 'server'],
  return: ['server', 'location', 'if'],
  listen: ['server'],
  server_name: ['server'],
  root: ['http', 'server', 'location', 'if'],
};
/** Blocks that contain data instead of directives. */
export const DATA_BLOCKS = new Set(['map', 'geo', 'types', 'split_clients', 'match']);

/** Returns nginx's error for the first unknown or misplaced directive, or undefined if there is none. */
export function problemIn(directives: readonly Directive[], where = 'main'): string | undefined {
  for (const { name, args, block, place } of directives) {
    if (!NAMES.has(name) && !FAMILIES.test(name)) return `unknown directive "${name}" in ${place}`;
    if (PLACES[name] && !PLACES[name].includes(where)) return `"${name}" directive is not allowed here in ${place}`;
    if (block && !BLOCKS.has(name)) return `directive "${name}" is not terminated by ";" in ${place}`;
    if (!block && BLOCKS.has(name) && !(name === 'server' && where === 'upstream'))
      return `directive "${name}" has no opening "{" in ${place}`;
    if (/^(listen|root|proxy_pass|return|index|try_files)$/.test(name) && args.length === 0)
      return `invalid number of arguments in "${name}" directive in ${place}`;
    const inner = block && !DATA_BLOCKS.has(name) ? problemIn(block, name) : undefined;
    if (inner !== undefined) return inner;
  }
  return undefined;
}
