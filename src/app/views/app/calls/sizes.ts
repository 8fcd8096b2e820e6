/** The measurements of the cards at one level of detail. */
export interface CardSize {
  /** 3: the name, the pods and the status each have a line. 2: the pods are beside the name. 1: so is the status. */
  readonly lines: 1 | 2 | 3;
  readonly height: number;
  readonly minWidth: number;
  /** The width that it takes if there is room. A long name can make it wider. */
  readonly width: number;
  readonly padding: number;
  readonly pod: number;
  readonly nameSize: 12 | 13 | 15 | 18;
  readonly statusSize: 12 | 13 | 15;
  readonly hasButtons?: boolean;
}

export const sizes = {
  huge: {
    lines: 3,
    height: 164,
    minWidth: 176,
    width: 200,
    padding: 12,
    pod: 56,
    nameSize: 18,
    statusSize: 15,
    hasButtons: true,
  },
  large: {
    lines: 3,
    height: 128,
    minWidth: 138,
    width: 170,
    padding: 9,
    pod: 38,
    nameSize: 15,
    statusSize: 13,
    hasButtons: true,
  },
  medium: { lines: 3, height: 70, minWidth: 104, width: 136, padding: 6, pod: 24, nameSize: 13, statusSize: 12 },
  small: { lines: 2, height: 44, minWidth: 96, width: 136, padding: 5, pod: 14, nameSize: 12, statusSize: 12 },
  line: { lines: 1, height: 26, minWidth: 108, width: 130, padding: 5, pod: 14, nameSize: 12, statusSize: 12 },
} as const satisfies Record<string, CardSize>;
