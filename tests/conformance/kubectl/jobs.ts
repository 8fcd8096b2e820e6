import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareSession } from '../differential/compare.ts';
import { OurSide } from '../differential/ours.ts';
import { RealSide } from '../differential/real.ts';
import { linesOf, readSessions } from '../differential/session.ts';
import { type CheckResult, crashed } from '../known-differences.ts';
import { pageResult, pagesIn, recordedVersion } from '../page-result.ts';
import { RealClient } from './client.ts';
import { KubectlRunner } from './runner.ts';
import type { ServedCluster } from './served-cluster.ts';

const conformance = join(process.cwd(), 'tests/conformance');
const differential = join(conformance, 'differential');

/** Loading the YAML generators takes over a second, and only one worker needs them. */
const loadYaml = () => import('../yaml/compare.ts');

/** A unit of work for one worker process: a golden transcript, a differential session or all YAML checks. */
export interface Job {
  readonly suite: 'kubectl-pages' | 'differential' | 'yaml';
  readonly name: string;
  readonly folder: string;
  readonly checkNames: readonly string[];
}

export const pageJobs = (folder: string): Job[] =>
  pagesIn(folder).map((name) => ({ suite: 'kubectl-pages', name, folder, checkNames: [name] }));

export async function allJobs(): Promise<Job[]> {
  const { yamlChecks } = await loadYaml();
  const sessions = readSessions(differential, []).map((session): Job => {
    const checkNames = linesOf(session).map(({ name }) => name);
    return { suite: 'differential', name: session.name, folder: differential, checkNames };
  });
  return [
    ...sessions,
    { suite: 'yaml', name: 'yaml', folder: conformance, checkNames: (await yamlChecks()).map(({ name }) => name) },
    ...pageJobs(join(conformance, 'golden/pages')),
  ];
}

/** Runs a job once, in a new home directory and a new cluster. `show` prints the real kubectl's output in sessions. */
export async function runJob(job: Job, cluster: ServedCluster, show: boolean): Promise<CheckResult[]> {
  const client = new RealClient(cluster);
  try {
    if (job.suite === 'yaml') {
      const { compareYaml, yamlChecks } = await loadYaml();
      return compareYaml(await yamlChecks());
    }
    return job.suite === 'differential' ? await runSession(job, client, show) : [await runPage(job, client)];
  } catch (error) {
    return job.checkNames.map((name) => crashed(name, error));
  } finally {
    client.close();
  }
}

async function runPage({ name, folder }: Job, client: RealClient): Promise<CheckResult> {
  const runner = new KubectlRunner(client, conformance);
  try {
    return pageResult(name, await runner.page(readFileSync(join(folder, name), 'utf8'), recordedVersion(folder)));
  } finally {
    runner.close();
  }
}

async function runSession({ name, folder }: Job, client: RealClient, show: boolean): Promise<CheckResult[]> {
  const session = readSessions(folder, [name]).find((one) => one.name === name)!;
  const files = join(folder, 'files');
  const ours = new OurSide(files);
  try {
    return await compareSession(session, new RealSide(client, files), ours, show);
  } finally {
    ours.close();
  }
}
