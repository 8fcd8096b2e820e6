/** A file's content or a variable's value. `text` is only its start if it is shorter than `length`. */
export interface Excerpt {
  /** A directory's name ends in a slash. The name is '' for a mount of a single file. */
  readonly name: string;
  readonly text: string;
  readonly length: number;
}

/** The first files of a volume, in the order in which they were created. */
export interface FileListing {
  readonly files: readonly Excerpt[];
  /** Whether it has more files than are listed. */
  readonly hasMore: boolean;
}

export interface MountInspection extends FileListing {
  readonly path: string;
  readonly readOnly: boolean;
}

/** What a container's programs can read. It can hold Secret values, so viewers who may not read those don't get it. */
export interface ContainerContents {
  /** The variables from `env` and `envFrom`, with the values that they had when the container was created. */
  readonly env: readonly Excerpt[];
  /** Without the ServiceAccount's token. */
  readonly mounts: readonly MountInspection[];
}
