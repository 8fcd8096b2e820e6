// Compares our YAML reader and writer with the kubectl on the PATH: [--record] [--seed N]
import { parseArgs } from 'node:util';
import { judge, knownDifferences, printVerdict } from '../known-differences.ts';
import { compareYaml, yamlChecks } from './compare.ts';
import { record } from './readings.ts';

const { values } = parseArgs({ options: { record: { type: 'boolean' }, seed: { type: 'string', default: '1' } } });
if (values.record) record();

const allNames = (await yamlChecks()).map(({ name }) => name);
process.exitCode = printVerdict(
  judge(compareYaml(await yamlChecks(Number(values.seed))), knownDifferences.yaml, allNames),
);
