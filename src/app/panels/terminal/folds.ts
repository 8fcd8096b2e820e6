/** An object's `status`, also as an item of a List, and the annotation that `kubectl apply` keeps. */
const GENERATED = /^( {0,2})status:$|^( +)kubectl\.kubernetes\.io\/last-applied-configuration: \|$/gm;

/** The values in a manifest that Kubernetes wrote and that editing doesn't change. */
export function generatedRanges(text: string): { readonly from: number; readonly to: number }[] {
  const statusIndent = /^kind: List$/m.test(text) ? '  ' : '';
  return [...text.matchAll(GENERATED)].flatMap(({ 0: line, 1: status, 2: annotation, index }) => {
    if (status !== undefined && status !== statusIndent) return [];
    const from = index + line.length;
    const value = new RegExp(`^(\\n${status ?? annotation} .*)+`).exec(text.slice(from));
    return value ? { from, to: from + value[0].length } : [];
  });
}
