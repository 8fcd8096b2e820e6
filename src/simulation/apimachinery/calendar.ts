const MONTHS = 'January February March April May June July August September October November December'.split(' ');
/** Virtual time begins on a Wednesday. */
const DAYS = 'Wednesday Thursday Friday Saturday Sunday Monday Tuesday'.split(' ');
const DAY_US = 86_400_000_000;

/** Returns `January` for `2025-01-01…`. */
export const longMonthName = (time: string): string => MONTHS[Number(time.slice(5, 7)) - 1] ?? '';
export const monthName = (time: string): string => longMonthName(time).slice(0, 3);

/** Returns `Wednesday` for the first day of virtual time. */
export const longDayName = (us: number): string => DAYS.at(Math.floor(us / DAY_US) % 7)!;
export const dayName = (us: number): string => longDayName(us).slice(0, 3);
