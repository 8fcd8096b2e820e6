/** The usage of one node or pod at the last scrape. */
export type UsageRow = readonly [key: string, millicores: number, memoryBytes: number];

/**
 * metrics-server's internal state, for the inspector. It lists the 200 pods with the highest CPU usage, by
 * `namespace/name`.
 */
export interface MetricsServerInspection {
  /** Virtual µs of the last scrape, -1 before the first. */
  readonly scrapedAtUs: number;
  /** How many of the `asked` nodes responded. */
  readonly answered: number;
  readonly asked: number;
  readonly nodes: readonly UsageRow[];
  readonly pods: readonly UsageRow[];
}
