import type { FileListing } from './files.ts';

/** The storage backend's internal state, for the inspector. */
export interface StorageInspection {
  readonly disks: number;
  /** By handle, at most 64. */
  readonly list: readonly {
    readonly handle: string;
    readonly driver: string;
    readonly place: string;
    readonly bytes: number;
    readonly attachedTo: string;
    readonly mountedOn: readonly string[];
    readonly files: number;
    /** Absent for viewers who may not read Secrets. */
    readonly contents?: FileListing;
  }[];
}
