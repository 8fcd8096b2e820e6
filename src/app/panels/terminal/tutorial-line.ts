const KUBECTL = String.raw`(?:^|[;&|]\s*)(?:kubectl|k)\s+`;
const CREATES_WORKLOAD = new RegExp(`${KUBECTL}(?:run|create\\s+(?:deploy(?:ment)?|job|cronjob|cj))\\s`);
const APPLIES_FILE = new RegExp(String.raw`${KUBECTL}(?:apply|create)\s.*?(?:-[fk]|--filename)[\s=]*(\S+)`);

export const startsLocalCluster = (line: string): boolean => /^\s*(minikube start|kind create cluster)\b/.test(line);

/**
 * Whether a command line looks like the start of a tutorial: it starts minikube or kind, or creates a workload that
 * isn't one of the terminal's examples and isn't about the demo shop.
 */
export function looksLikeTutorial(line: string): boolean {
  if (startsLocalCluster(line)) return true;
  if (/--dry-run|--rm\b|--help|\b(shop|cart)\b/.test(line)) return false;
  const file = APPLIES_FILE.exec(line)?.[1];
  return file === undefined ? CREATES_WORKLOAD.test(line) : !/^(\.\/|~\/)?examples\//.test(file);
}

/** Whether the line works in a new cluster, whose terminal doesn't have the user's files. */
export const needsNoFiles = (line: string): boolean => /^(https?:|$)/.test(APPLIES_FILE.exec(line)?.[1] ?? '');
