import { expect, test } from 'vitest';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { readInputs } from '../../src/features/homework/command/inputs.ts';
import { gradeHandIn } from '../../src/features/homework/logic/grade.ts';
import { LogFile } from '../../src/hosts/node/data/log-file.ts';
import { type JournalRecord, restore } from '../../src/hosts/node/data/records.ts';
import { parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { HeadlessCluster } from '../../src/session/index.ts';
import { addStartupWrites } from '../harness/extra-writes.ts';
import { lessonFrom } from '../harness/lessons.ts';
import { accepted, samplesOf } from './artefacts.ts';

type Release = Parameters<typeof samplesOf>[0];

function sessionsIn(release: Release, file: string): SessionFile[] {
  const { released, jsonOf, textOf } = samplesOf(release);
  if (file.includes('journal')) return [restore(new LogFile<JournalRecord>(released(file)).read()).session!];
  if (file.endsWith('.txt')) return [accepted(decodeShareLink(/#\S+/.exec(textOf(file))![0]))];
  const { sessions = [{ session: jsonOf(file) }] } = jsonOf<{ sessions?: { session: unknown }[] }>(file);
  return sessions.map(({ session }) => accepted(parseSessionFile(session)));
}

const RESOURCES = [
  'deployments',
  'statefulsets',
  'pods',
  'nodes',
  'services',
  'configmaps',
  'secrets',
  'persistentvolumeclaims',
];

function outcomeOf(session: SessionFile) {
  const cluster = new HeadlessCluster(session);
  const objects = RESOURCES.flatMap((resource) => cluster.objects(resource));
  return {
    exitCodes: session.commands.map(({ command }) => cluster.replayed.get(command)?.exitCode),
    objects: objects.map((object) => JSON.stringify(object).replaceAll(/resourceVersion[\\":]+\d+/g, '')),
    hashed: ['replicasets', 'controllerrevisions']
      .flatMap((one) => cluster.objects(one))
      .map(({ metadata }) => metadata.name),
  };
}

const pinned = samplesOf('bce8a69d').jsonOf<Record<string, string>>('../template-hashes.json');

// The other session files and links of a release hold the same sessions as these.
test.each<[Release, string]>([
  ['67de7cb', 'kubeglass-session.json'],
  ['67de7cb', 'served-session.json'],
  ['3823ad8', 'deck-session.json'],
  ['3823ad8', 'storm-result.txt'],
  ['3823ad8', 'data-inside/nfs.json'],
  ['3823ad8', 'data-inside/postgres.json'],
  ['f19bb757', 'session.json'],
  ['f19bb757', 'imported-session.json'],
  ['f19bb757', 'class-journal.txt'],
  ['f19bb757', 'data/journal'],
  ['7c079287', 'backup.json'],
  ['bce8a69d', 'backup.json'],
  ['664ef999', 'backup.json'],
])('%s/%s keeps its pod template hashes, and ends the same after an extra write', (release, file) => {
  const sessions = sessionsIn(release, file);
  const outcomes = sessions.map(outcomeOf);
  const names = [...new Set(outcomes.flatMap(({ hashed }) => hashed))].join(' ');
  expect(names, 'Saved commands contain these names').toBe(pinned[`${release}/${file}`]);
  addStartupWrites(1);
  expect(sessions.map(outcomeOf)).toEqual(outcomes);
});

test.each<[Release, string, string]>([
  ['f19bb757', 'lesson.md', 'hand-ins'],
  ['7c079287', 'homework/week3.md', 'homework/hand-ins'],
  ['bce8a69d', 'homework/week5.md', 'homework/hand-ins'],
])("%s's hand-ins get the same grades after an extra write", (release, original, folder) => {
  const { released, textOf } = samplesOf(release);
  const handIns = readInputs([released(folder)], []).flatMap(({ read }) => (read.ok ? read.value : []));
  const grades = () => handIns.map((handIn) => gradeHandIn(lessonFrom(textOf(original)), handIn).grade);
  const before = grades();
  expect(before.filter(Boolean).length).toBeGreaterThan(1);
  addStartupWrites(1);
  expect(grades()).toEqual(before);
});
