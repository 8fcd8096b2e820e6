import type { Fix, Side } from '../../../../diagnosis/model.ts';
import { likeliest } from '../../../../diagnosis/names.ts';
import { listOf } from '../../../../diagnosis/routes.ts';
import { along, change, fieldName, present, remove, rename, set, valueAt } from '../../../../diagnosis/sides.ts';
import { podSpecPath } from '../../../../diagnosis/spec/references.ts';
import { nearest } from '../../../../protocol/validation/nearest.ts';
import { labelsText } from '../../../../read-cluster/selectors.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { stepsOf } from '../../../../yaml/index.ts';
import { variantOf } from '../check/file-mistakes.ts';
import { PLACEHOLDER } from '../secret-copies.ts';
import type { FieldPath, Rejection } from '../types.ts';

interface Context {
  readonly object: KubeObject;
  readonly side: Side;
  readonly field: FieldPath;
  readonly value: unknown;
  readonly detail: string;
  readonly message: string;
  readonly sideAt: (...field: FieldPath) => Side;
}

type Correction = Pick<Rejection, 'other'> & { readonly fixes: readonly (Fix | false | '' | undefined)[] };

const one = (fix: Correction['fixes'][number]): Correction => ({ fixes: [fix] });

const move = (side: Side, moveTo: FieldPath): Correction =>
  one({
    label: 'move',
    values: {
      name: fieldName(side),
      to:
        moveTo
          .filter((step) => !/^\d+$/.test(step))
          .slice(moveTo.at(-1) === 'spec' ? -2 : -1)
          .join('.') || side.object!.kind,
    },
    edits: [{ side, moveTo }],
  });

function selectorFix({ object, sideAt }: Context): Fix | undefined {
  const labels: unknown = object.spec?.template?.metadata?.labels;
  return labels && typeof labels === 'object'
    ? set(sideAt('spec', 'selector', 'matchLabels'), labels, labelsText(labels))
    : undefined;
}

function choice({ side, message }: Context): Correction {
  const choices = Array.from(message.replace(/.*values: /, '').matchAll(/"(\w+)"/g), ([, word]) => word);
  const meant = nearest(side.value ?? '', choices);
  return { fixes: (meant ? [meant] : choices.length <= 2 ? choices : []).map((word) => change(side, word)) };
}

/** By the rejection's variant. */
const CORRECTIONS: Readonly<Record<string, (context: Context) => Correction>> = {
  spelling: ({ side, field, detail }) => one(field[0] === 'kind' ? change(side, detail) : rename(side, detail)),
  deeper: ({ object, side, field, detail }) => {
    const list = valueAt(object, field.with(-1, detail));
    return move(side, [...field.with(-1, detail), ...present(Array.isArray(list) && String(list.length - 1))]);
  },
  shallower: ({ side, field, detail }) => move(side, field.slice(0, field.lastIndexOf(detail))),
  elsewhere: ({ side, detail }) => move(side, stepsOf(detail)),
  // The cluster's copy of a value isn't always the written one: `yes` is true there, and 1.10 is 1.1.
  quote: ({ side }) => one({ label: 'quote', edits: [{ side, replace: side.value!, by: `"${side.value}"` }] }),
  number: ({ side, value }) =>
    one(
      /^\d+s?$/.test(String(value)) && {
        ...change(side, parseInt(String(value))),
        ...(Number(value) >= 0 && { label: 'unquote' }),
      },
    ),
  boolean: ({ side, value }) =>
    one((value === 'true' || value === 'false') && { ...set(side, value === 'true'), label: 'unquote' }),
  // Under `stringData`, a value that is encoded already would be encoded again.
  base64: ({ object, side, sideAt }) =>
    !object.stringData && Object.values(object.data ?? {}).every((value) => String(value).startsWith(PLACEHOLDER))
      ? one(rename(sideAt('data'), 'stringData'))
      : move(side, ['stringData']),
  quantity: ({ side }) => {
    const [, number, unit] = /^([\d.]+) ?([kmgt])i?b?$/i.exec(side.value ?? '') ?? [];
    return one(number && change(side, `${number}${unit.toUpperCase()}i`));
  },
  version: ({ side, detail }) => one(change(side, detail)),
  versionAndSelector: (context) =>
    one({ ...along(change(context.side, context.detail), ...present(selectorFix(context))), label: 'version' }),
  required: (context) => one(context.field.join('.') === 'spec.selector' && selectorFix(context)),
  labels: (context) => {
    const { object, side, sideAt } = context;
    const wanted: Record<string, string> = object.spec.selector?.matchLabels ?? {};
    const edits = Object.entries(wanted).map(([key, to]) => ({ side: sideAt(...side.field!, key), set: to }));
    return {
      other: sideAt('spec', 'selector'),
      fixes:
        edits.length > 0
          ? [{ label: 'labelPods', values: { labels: labelsText(wanted) }, edits }, selectorFix(context)]
          : [],
    };
  },
  volume: ({ object, side, sideAt }) => {
    const namesIn = (list: FieldPath, ...name: FieldPath): Side[] =>
      listOf(valueAt(object, list) as unknown[]).map((_, i) => sideAt(...list, String(i), ...name));
    const volumes = [
      ...namesIn([...podSpecPath(object), 'volumes'], 'name'),
      ...namesIn(['spec', 'volumeClaimTemplates'], 'metadata', 'name'),
    ];
    const meant = likeliest(side.value ?? '', present(...volumes.map(({ value }) => value)));
    const other = volumes.find(({ value }) => meant && value === meant);
    return { other, fixes: other ? [change(side, meant!), change(other, side.value!)] : [] };
  },
  backend: ({ object, field, sideAt }) => {
    const [name, port] = ['serviceName', 'servicePort'].map((key) => sideAt(...field.with(-1, key)));
    const written = valueAt(object, port.field!);
    const service = { name: name.value, port: { [typeof written === 'number' ? 'number' : 'name']: written } };
    return one({
      label: 'backend',
      edits: along(set(sideAt(...field.with(-1, 'service')), service), remove(name), remove(port)).edits,
    });
  },
  pathType: ({ side }) => one(set(side, 'Prefix')),
  name: ({ side }) => one(side.value && change(side, side.value.toLowerCase().replace(/[_ .]/g, '-'))),
  restartPolicy: choice,
  choice,
};

/** Adds the likely corrections to a rejection. `object` must have its Secret values replaced. */
export function withCorrections(rejection: Rejection, object: KubeObject): Rejection {
  const { field, hint, message, path, line } = rejection;
  if (hint?.code === 'separator')
    return {
      ...rejection,
      fixes: [{ label: 'add', values: { name: '---' }, edits: [{ side: { path, line }, lineAbove: '---' }] }],
    };
  const correct = field && CORRECTIONS[variantOf(rejection) ?? ''];
  if (!correct) return rejection;
  const sideAt = (...steps: FieldPath): Side => {
    const value = valueAt(object, steps) as object | string | undefined;
    return {
      object: rejection.object,
      path,
      line,
      field: steps,
      value: typeof value === 'object' ? undefined : value?.toString(),
    };
  };
  const { other, fixes } = correct({
    object,
    field,
    side: sideAt(...field),
    value: valueAt(object, field),
    detail: hint?.detail ?? '',
    message,
    sideAt,
  });
  return { ...rejection, ...(other && { other }), fixes: present(...fixes) };
}
