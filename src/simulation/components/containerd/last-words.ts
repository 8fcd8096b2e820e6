import type { ContainerRecord } from './store.ts';

const DEFAULT_PATH = '/dev/termination-log';
const MOST_BYTES = 4096;
const MOST_LOG_LINES = 80;
const MOST_LOG_BYTES = 2048;

/**
 * Returns a container's termination message, or '' if there is none. Source: kubernetes v1.32
 * pkg/kubelet/kuberuntime/kuberuntime_container.go, getTerminationMessage and readLastStringFromContainerLogs.
 */
export function lastWordsOf({ files, log, status: { lastWords, exitCode } }: ContainerRecord): string {
  const written = files?.read(lastWords?.path ?? DEFAULT_PATH) ?? '';
  if (written !== '' || lastWords?.orLog !== true || exitCode === 0) return written.slice(-MOST_BYTES);
  return log.lines
    .slice(-MOST_LOG_LINES)
    .map(({ text }) => `${text}\n`)
    .join('')
    .slice(-MOST_LOG_BYTES);
}
