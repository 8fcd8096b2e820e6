import { helpers, named, optional, type Texts } from './parts.ts';

export interface BuiltInChart {
  readonly name: string;
  /** URLs without a trailing slash, the usual one first. */
  readonly repositories: readonly string[];
  readonly files: Texts;
}

interface Description extends Omit<BuiltInChart, 'files'> {
  readonly version: string;
  readonly appVersion: string;
  /** Every value that the templates read, because any other gets a note. */
  readonly values: string;
  readonly notes: string;
  readonly templates: Texts;
}

/** The annotation in Chart.yaml that marks a built-in chart, also after it's pulled. */
export const SUBSTITUTE = 'kubeglass.dev/substitute';
export const BITNAMI = ['https://charts.bitnami.com/bitnami', 'oci://registry-1.docker.io/bitnamicharts'];
const NOTICE = "Kubeglass's substitute for the <CHART> chart";

/** Values for `container`. */
export const imageValues = (registry: string, repository: string, margin = ''): string =>
  `image:\n  registry: ${registry}\n  repository: ${repository}\n  tag: ""\n  pullPolicy: IfNotPresent`.replace(
    /^/gm,
    margin,
  );

/** The start of a pod's only container. The paths of its values start with the prefixes. */
export const container = (name: string, prefix = '', imagePrefix = ''): string => `      containers:
        - name: ${name}
          {{- with .Values.${imagePrefix}image }}
          image: {{ .registry }}/{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}
          imagePullPolicy: {{ .pullPolicy }}
          {{- end }}
${optional(10, `${prefix}resources`)}`;

/** A port of a Service whose values are at `path`. */
export const servicePort = (path: string, name: string): string => `    - name: ${name}
      port: {{ .Values.${path}.ports.${name} }}
      targetPort: ${name}
      {{- if and .Values.${path}.nodePorts.${name} (ne .Values.${path}.type "ClusterIP") }}
      nodePort: {{ .Values.${path}.nodePorts.${name} }}
      {{- end }}`;

/** A small chart with the object names and the most used values of a public one. */
export const substitute = ({
  name,
  repositories,
  version,
  appVersion,
  values,
  notes,
  templates,
}: Description): BuiltInChart => ({
  name,
  repositories,
  files: named(name, {
    'Chart.yaml': `apiVersion: v2\nname: ${name}\ndescription: ${NOTICE}\nversion: ${version}\nappVersion: "${appVersion}"\nannotations:\n  ${SUBSTITUTE}: "true"\n`,
    'README.md': `# ${name}\n\nThis is ${NOTICE} at ${repositories[0]}.\nIt reads only the values in values.yaml.\n`,
    'values.yaml': `# ${NOTICE} reads only these values.\n\nnameOverride: ""\nfullnameOverride: ""\n\n${values}`,
    'templates/_helpers.tpl': helpers,
    'templates/NOTES.txt': `This is ${NOTICE}.\n\n${notes}`,
    ...Object.fromEntries(Object.entries(templates).map(([file, text]) => [`templates/${file}.yaml`, text])),
  }),
});
