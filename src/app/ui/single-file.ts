/** The build that holds the whole page in one file. It lies next to index.html. */
export const SINGLE_FILE = 'kubeglass.html';

/** Whether this code is running from that file, which can't load any other. */
export const isSingleFile = (): boolean => import.meta.env.MODE === 'single-file';
