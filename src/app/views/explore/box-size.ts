/** The size of an object's box in CSS pixels. It isn't in arrange.ts, because only the layout worker needs dagre. */
export const BOX = { width: 208, height: 46 } as const;
