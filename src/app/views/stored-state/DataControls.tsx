import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useAppStore } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { SubjectSelect } from '../drawing/Controls.tsx';

const SHORT_NAMES: Readonly<Record<string, string>> = {
  persistentvolumeclaims: 'pvc',
  persistentvolumes: 'pv',
};

function optionOf(key: string) {
  const { resource, namespace, name } = splitObjectKey(key);
  const kind = SHORT_NAMES[resource] ?? resource.replace(/s$/, '');
  return { value: key, label: `${kind}/${name}${/^(default)?$/.test(namespace) ? '' : ` (${namespace})`}` };
}

interface ObjectSelectProps {
  readonly label: string;
  readonly value: string;
  readonly keys: readonly string[];
}

/** Chooses the view's object, if there is a choice. */
export function ObjectSelect({ label, value, keys }: ObjectSelectProps) {
  const options = [...new Set([...keys, value])].map(optionOf);
  return options.length > 1 && <SubjectSelect label={label} value={value} options={options} />;
}

export function ExampleButton({ label, manifest }: { readonly label: string; readonly manifest: string }) {
  const store = useAppStore();
  return (
    <Button look="primary" onClick={() => void store.actAndNotify({ type: 'apply', manifest }, 'kubectl apply -f -')}>
      {label}
    </Button>
  );
}
