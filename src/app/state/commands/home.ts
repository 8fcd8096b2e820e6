/** The terminal's home directory. */
export const HOME = '/home/you';
