/** Images without an entrypoint, whose `args` are the whole command. */
export const BARE_IMAGE = /^(docker\.io\/)?(library\/)?(busybox|alpine|ubuntu|debian|centos|python)(:|$)/;

const COMMON_TOOL = /(^|\/)((ba|a|z)?sh|curl|wget|nc|cat|ls|test|grep|pgrep|echo|true|false|sleep|touch)$|\s/;

/** Whether a program that a simulated image lacks is missing in the real one too. An app's own tools may not be simulated. */
export const isKnownToLack = (image = '', program = ''): boolean => !image.includes('/') || COMMON_TOOL.test(program);
