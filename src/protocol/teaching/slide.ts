/** The maximum length of a bookmark's name. */
export const MAX_NAME = 120;
/** The maximum length of a bookmark's notes. */
export const MAX_NOTES = 10_000;
export const MAX_CHOICES = 6;
