// What the `import` command prints.

export interface ObjectName {
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
}

/** A document that can't be read, or an object that the API server refused. The rest is still imported. */
export interface ImportProblem {
  readonly object?: ObjectName;
  readonly path?: string;
  /** Counts from 1. */
  readonly line?: number;
  /** In English, as kubectl or the API server words it. */
  readonly message: string;
}
