import type { ProgramDescription } from './programs.ts';

/** A program that runs in place of an image. Every node has it without a pull. */
export interface ImageOverride {
  readonly digest: string;
  readonly program: ProgramDescription;
}

/** Returns the override for an image name, in any of its spellings. The result may change while the cluster runs. */
export type FindImageOverride = (image: string) => ImageOverride | undefined;
