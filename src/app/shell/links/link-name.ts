import { store } from '../../state/index.ts';
import { decoded } from '../../state/session/link-request.ts';

/** Splits `#KIND=VALUE`. `name` is the decoded value. */
export function partsOf(opens: string): { readonly kind: string; readonly value: string; readonly name: string } {
  const [, kind = '', value = ''] = /^#(\w+)=(.*)$/.exec(opens) ?? [];
  return { kind, value, name: decoded(value) };
}

/** Tells the user that nothing has the name in a link. */
export function refuseName(opens: string): undefined {
  const { kind, name } = partsOf(opens);
  store().tell({ tone: 'error', key: `link-unknown.${kind}`, params: { name } });
}
