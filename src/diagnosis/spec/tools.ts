/** Images without an entrypoint, whose `args` are the whole command. */
export const BARE_IMAGE = /^(docker\.io\/)?(library\/)?(busybox|alpine|ubuntu|debian|centos|python)(:|$)/;

/** The commands that wait for a server, and take its bare name. The groups are the host and the port. */
export const HOST_ARGUMENT =
  /\b(?:(?:nslookup|getent hosts|nc(?: -\w+| \d+)*)|(?:psql|pg_isready|mysql\w*|redis-cli)\b[^;|&\n]{0,80}? -h) ([a-z][\w.-]*[a-z\d])(?![\w.$-])(?: (?:-p )?(\d+)\b(?!>))?/g;

const COMMON_TOOL = /(^|\/)((ba|a|z)?sh|curl|wget|nc|cat|ls|test|grep|pgrep|echo|true|false|sleep|touch)$|\s/;

/** Whether a program that a simulated image lacks is missing in the real one too. An app's own tools may not be simulated. */
export const isKnownToLack = (image = '', program = ''): boolean => !image.includes('/') || COMMON_TOOL.test(program);
