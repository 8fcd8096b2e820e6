/** The image registry's internal state, for the inspector. */
export interface ImageRegistryInspection {
  readonly manifests: number;
  readonly blobs: number;
  /** Newest last, at most 20. */
  readonly recent: readonly string[];
  /** The images that the user has pushed. Absent if there are none. */
  readonly pushed?: readonly string[];
  /** The start-up time of each stand-in, in seconds, by the image's full name. Absent if there are none. */
  readonly standIns?: Readonly<Record<string, number>>;
}
