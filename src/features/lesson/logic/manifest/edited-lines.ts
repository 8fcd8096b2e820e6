/** Each line with the keys that it's indented under. */
function withParents(text: string): string[] {
  let parents: { readonly column: number; readonly key: string }[] = [];
  return text.split('\n').map((line) => {
    const column = line.search(/[^\s-]/);
    if (column < 0) return '';
    parents = [...parents.filter((parent) => parent.column < column), { column, key: line.split(':')[0]! }];
    return parents.map(({ key }) => key).join() + line;
  });
}

/** For each line of a manifest, whether `original` lacks it in that place. */
export function editedLines(text: string, original: string): boolean[] {
  const known = new Set(withParents(original));
  return withParents(text).map((line) => !known.has(line));
}
