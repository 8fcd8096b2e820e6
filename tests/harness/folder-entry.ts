interface Tree {
  readonly [name: string]: string | Uint8Array<ArrayBuffer> | Tree;
}

/** A dropped folder as a browser presents it. Like a browser, it lists at most 100 entries at a time. */
export function folderEntry(path: string, tree: Tree): FileSystemEntry {
  const children = () =>
    Object.entries(tree).map(([name, content]) =>
      typeof content === 'string' || content instanceof Uint8Array
        ? {
            isDirectory: false,
            fullPath: `/${path}/${name}`,
            file: (done: (file: File) => void) => done(new File([content], name)),
          }
        : folderEntry(`${path}/${name}`, content),
    );
  const createReader = (rest = children()) => ({
    readEntries: (done: (entries: unknown[]) => void) => done(rest.splice(0, 100)),
  });
  return { isDirectory: true, fullPath: `/${path}`, createReader } as unknown as FileSystemEntry;
}
