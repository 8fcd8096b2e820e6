// The first screen links to these lessons by ID, without loading the list of lessons.
export const FIRST_LESSON = 'the-house';
export const TOUR = 'first-visit';
export const FIRST_OUTAGE = 'outage-probes';
export const CAPSTONE = 'whole-cluster';
