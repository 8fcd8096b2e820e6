import { quote } from '../../apimachinery/go-format.ts';
import { formatMicroTime } from '../../apimachinery/time.ts';

/** A line in klog's text format, such as `E0101 00:01:02.000000       1 run.go:72] …`. */
export function klog(nowUs: number, severity: 'I' | 'W' | 'E' | 'F', source: string, text: string): string {
  const time = formatMicroTime(nowUs);
  return `${severity}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}       1 ${source}] ${text}`;
}

/** The last line of a Kubernetes component that can't start. */
export const commandFailed = (nowUs: number, error: string): string =>
  klog(nowUs, 'E', 'run.go:72', `"command failed" err=${quote(error)}`);

export const noSuchFile = (path: string, call = 'open'): string => `${call} ${path}: no such file or directory`;

/** Thrown while a component reads its configuration. The message is the one that the real component exits with. */
export class StartError extends Error {}
