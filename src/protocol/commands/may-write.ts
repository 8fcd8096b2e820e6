const READ_ONLY =
  /^(k|kubectl) ((-n|--namespace|--context)[ =]\S+ |-A )*(get|describe|logs|top|events|explain|version|api-resources|auth (can-i|whoami)|rollout (status|history))\b|^(cat|ls|clear|Enter)\b[^>]*$/;

/**
 * Whether a command line can do more than read. It's for decisions that can't wait until the command has run. What a
 * command did is in its action's record: see `actions.ts`.
 */
export const mayWrite = (line: string): boolean => line.split(/; |&&/).some((part) => !READ_ONLY.test(part.trim()));

const FILTERS = /\|\s*(grep|head|tail|wc|jq|less)\b/g;
const COMPOUND = /[|;&<>`\n]|\$\(/;
const SHELL_READS = /^((pwd|echo|help|nslookup|dig)( .*)?|curl( -[sSiIvkL]+)* [^\s-]\S*|)$/;

/** Whether a line has shell syntax that can run another command or write a file. */
export const isCompound = (line: string): boolean => COMPOUND.test(line.replace(FILTERS, ''));

/** Whether a terminal's line certainly changes nothing. */
export const onlyReads = (line: string): boolean => !isCompound(line) && (!mayWrite(line) || SHELL_READS.test(line));
