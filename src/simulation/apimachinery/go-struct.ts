import { goPointer, quote } from './go-format.ts';

/**
 * Go types by name, each with its fields in order: `'core.EnvVar': 'Name string, Value string, ValueFrom
 * *core.EnvVarSource'`. An embedded struct is written `VolumeSource <core.VolumeSource`, and its fields are inlined in
 * JSON. Unlisted types are treated as named string types.
 */
export type GoTypes = Readonly<Record<string, string>>;

/** Custom printers, by type name, for types that are neither structs nor primitives. */
export type GoPrinters = Readonly<Record<string, (value: unknown) => string>>;

/** Formats a JSON value as Go's %#v would print the given type. */
export function goStruct(types: GoTypes, printers: GoPrinters, type: string, value: unknown): string {
  if (type in printers) return printers[type](value);
  if (type.startsWith('*')) return goPointer(type.slice(1), value);
  if (type.startsWith('[]')) {
    if (value == null) return `${type}(nil)`;
    return `${type}{${(value as unknown[]).map((item) => goStruct(types, printers, type.slice(2), item)).join(', ')}}`;
  }
  if (type === 'bool') return String(value ?? false);
  if (/^int\d*$/.test(type)) return String(value ?? 0);
  if (!(type in types)) return quote((value as string | undefined | null) ?? '');
  const parts = (value ?? {}) as Readonly<Record<string, unknown>>;
  const fields = types[type].split(', ').map((field) => {
    const [name, of] = field.split(' ');
    return `${name}:${of.startsWith('<') ? goStruct(types, printers, of.slice(1), parts) : goStruct(types, printers, of, parts[jsonName(name)])}`;
  });
  return `${type}{${fields.join(', ')}}`;
}

/** `TTY` is `tty`, `DNSPolicy` is `dnsPolicy`, `HostIP` is `hostIP`. */
const jsonName = (name: string): string =>
  name.replace(/^[A-Z]+(?=[A-Z][a-z]|$)|^[A-Z]/, (start) => start.toLowerCase());
