import type { Image } from './image.ts';

/** `alpine/git`. Its entrypoint is git, so a pod specifies only the arguments. */
export const git = (): Image => ({ entrypoint: ['git'], cmd: ['--help'] });
