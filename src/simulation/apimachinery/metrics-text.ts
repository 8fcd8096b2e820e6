import { compareStrings } from './equality.ts';

/** A metric with a value per set of labels. */
export interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge';
  readonly samples: readonly (readonly [labels: Readonly<Record<string, string>>, value: number])[];
}

/** Formats metrics for Prometheus, sorted by name. Source: prometheus.io, exposition formats, text format 0.0.4. */
export function metricsText(metrics: readonly Metric[]): string {
  return [...metrics]
    .filter(({ samples }) => samples.length > 0)
    .sort((a, b) => compareStrings(a.name, b.name))
    .map(
      ({ name, help, type, samples }) =>
        `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${samples.map((sample) => line(name, ...sample)).join('')}`,
    )
    .join('');
}

function line(name: string, labels: Readonly<Record<string, string>>, value: number): string {
  const pairs = Object.entries(labels).map(([key, text]) => `${key}="${text.replace(/["\\]/g, '\\$&')}"`);
  return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`;
}
