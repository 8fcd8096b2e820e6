import { compact } from '../../../../app/guide/document/model.ts';
import { sayIn } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { translate } from '../../../../app/i18n/index.ts';
import { runsStandIn, isStandIn, specOf, statusesOf } from '../../../../read-cluster/containers.ts';
import { store } from '../../../../app/state/index.ts';
import { notesIn } from '../../../../diagnosis/index.ts';
import { LINE_MARKER, noteText, shortLabel } from '../../../../diagnosis/words.ts';
import { objectsOf } from '../../../../read-cluster/objects.ts';
import { replacementTexts } from '../../logic/app/review.ts';
import { isNote } from '../../logic/check/file-mistakes.ts';
import { ownFiles } from '../editor/files.ts';
import { entryOf } from '../editor/link.ts';
import { limitationText, skippedRow } from '../Finding.tsx';
import { listOfNames, shortName } from '../review-text.ts';
import type { Evidence } from './finding.ts';

const code = (text: string): string => `\`${text}\``;

/** The notes on single fields, and the images that got a stand-in because their simulation stopped. */
function ownNotes({ run: { summary }, cluster, language }: Evidence): string[] {
  const say = sayIn(language);
  return [
    ...notesIn(cluster).map((note) => noteText(note, say).replace(LINE_MARKER, '')),
    ...replacementTexts(summary.app, say),
  ];
}

const otherOverlays = ({ summary: { kustomizations }, choices }: Evidence['run']): string[] =>
  kustomizations.filter((one) => one !== (choices.kustomization ?? kustomizations[0]));

/** What this run can't vouch for. What concerns one field comes before what is general. */
export function notTestedIn(evidence: Evidence): string[] {
  const { run, review, language } = evidence;
  const { summary, files } = run;
  const [t, tImport] = [translate('ownYaml', language), translate('importing', language)];
  const { app, written, limitations, secretsReplaced, found, otherFiles = [] } = summary;
  const pods = objectsOf(store().world, 'pods').filter(runsStandIn);
  const specs = pods.flatMap((pod) =>
    statusesOf(pod)
      .filter(isStandIn)
      .map((status) => specOf(pod, status)),
  );
  const images = [...new Set(specs.map(({ image }) => image))];
  const about = (
    key: 'standIns' | 'simulated' | 'workloads' | 'paths' | 'overlays' | 'leftOut' | 'certificates',
    names: readonly string[],
  ): string | false => names.length > 0 && t(`notTested.${key}`, { names: listOfNames(names.map(code), tImport) });
  const isBalanced = objectsOf(store().world, 'services').some(
    ({ object }) =>
      object.spec.type === 'LoadBalancer' &&
      entryOf(store().world, `services/${object.metadata.namespace}/${object.metadata.name}`, files),
  );
  const hasProbes = specs.flatMap(Object.keys).some((key) => key.endsWith('Probe'));
  const ingresses = objectsOf(store().world, 'ingresses');
  const has = (kinds: RegExp): boolean => found.some(({ kind }) => kinds.test(kind));
  return compact(
    !written && t('notTested.dump'),
    about('overlays', otherOverlays(run)),
    ...ownNotes(evidence),
    about('standIns', images.length > 0 ? images : (app?.standIns ?? []).map(({ image }) => image)),
    app ? about('workloads', review.untested.map(shortName)) : t('notTested.requests'),
    images.length > 0 && t('notTested.pulls'),
    hasProbes && t('notTested.probes'),
    app && review.lacksCalls && t('notTested.calls'),
    about(
      'paths',
      (app?.entrances ?? []).flatMap(({ object, host = '', path }) => (object.kind === 'Service' ? [] : host + path)),
    ),
    ingresses.length > 0 && app && t('notTested.controller'),
    about(
      'certificates',
      ingresses.flatMap(({ object }) => object.spec.tls ?? []).flatMap((tls) => tls.secretName ?? []),
    ),
    isBalanced && t('notTested.balancer'),
    secretsReplaced > 0 && t('notTested.secrets'),
    images.length > 0 && has(/RoleBinding$/) && t('notTested.permissions'),
    about('simulated', app?.simulated ?? []),
    ...limitations.map((one) => `${shortLabel(one.object)}: ${limitationText(one, summary, tImport)}`),
    ...(written?.ignored ?? []).map(({ object, field }) =>
      t('notTested.ignored', { object: shortLabel(object), field }),
    ),
    ...(app?.adaptations ?? [])
      .filter(({ code }) => code !== 'ingress')
      .filter(({ detail }) => !written?.omitted.some(({ kind, name }) => kind === 'IngressClass' && name === detail))
      .map(
        (one) => `${shortLabel(one.object)}: ${tImport(`app.adaptations.${one.code}`, { detail: one.detail ?? '' })}`,
      ),
    ...summary.problems.filter(isNote).map(({ message }) => message),
    about(
      'leftOut',
      otherFiles.flatMap(({ path, isImported }) => (isImported ? [] : path)),
    ),
    ...(ownFiles.getState().skipped ?? []).map((file) => `${code(file.path)}: ${skippedRow(file, tImport).text}`),
  );
}
