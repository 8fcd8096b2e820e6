/** The mistakes that only an import finds, because it has the files. */
export const fileRules = {
  secretAddress: {
    title: 'An address that {{name}} gets from a Secret leads nowhere.',
    text_host: 'The host in `{{source}}`§1 matches no Service.',
    text_localhost: '`{{source}}`§1 points to localhost, which is the pod itself.',
    text_addressPort: "`{{source}}`§1 has a port that its Service doesn't have§2.",
    text_browser: "`{{source}}`§1 gives the visitor's browser a name that resolves only inside the cluster.",
  },
  image: {
    title: "The image {{first}} can't be pulled.",
    text: '`{{first}}`§1 looks like a misspelling of the official image `{{name}}`.',
  },
  imageName: {
    title: "{{first}} isn't a valid image name.",
    text: 'Use the form `registry/name:tag`§1, with one tag. No part may be empty, or start with a dot or a dash.',
    text_placeholder: "`{{part}}`§1 is a placeholder, and Kubernetes doesn't fill it in. Replace it with its value.",
    text_scheme: "An image name§1 isn't a URL, so it can't start with `{{part}}`.",
    text_character: 'An image name§1 can\'t contain the character "{{part}}" (U+{{code}}).',
    text_uppercase: "An image's repository name§1 must be lowercase. Only its tag can have capital letters.",
    text_quotes: 'YAML treats the typographic (curly) quotes§1 as part of the name. Remove both of them.',
  },
  quotes: {
    title: 'The {{object}} has a value in typographic quotes.',
    text: 'YAML treats these curly quotes§1 as part of the value. Remove them, or use straight quotes.',
  },
  secretValue: {
    title: "A value in the {{object}} doesn't seem to be encoded.",
    text: 'Kubernetes decodes `{{name}}`§1 as base64, which gives your app unreadable bytes. Encode it, or use `stringData`.',
    title_newline: 'A value in the {{object}} ends with a line break.',
    text_newline:
      'Your app gets the line break as part of `{{name}}`§1. Encode the value with `echo -n`, or use `stringData`.',
  },
  duplicate: {
    title: 'Your files define the {{object}} more than once.',
    text: 'Only the last definition§1 runs.',
  },
  repeatedKey: {
    title: 'The key "{{name}}" is repeated in {{object}}.',
    text: 'The last `{{name}}`§1 is kept, and the earlier one§2 is discarded with its value. Merge them into one.',
    text_same: 'The last `{{name}}`§1 is kept, and the earlier one§2 is discarded. Both have the same value.',
  },
  unexplained: {
    title: 'Requests to the {{object}} fail.',
    text: "Kubeglass didn't trace this to one field.",
    title_zero: 'Requests to the {{other}} fail.',
    text_zero: 'The {{object}} has `replicas: 0`.',
    title_dumped: "The {{object}} wasn't Ready in the dump.",
    text_dumped: 'To see why, run `kubectl describe` on it in your real cluster.',
    title_call: "The {{object}} can't connect to {{host}}.",
  },
  unreadable: {
    title: "Part of {{path}} can't be read.",
    title_file: "{{path}} can't be used.",
  },
  rejected: {
    title: 'The {{object}} was rejected.',
    title_separator: "The {{object}} wasn't created.",
  },
} as const;

/** The text of a rejection, by its variant. `name` is the field. */
export const hints = {
  spelling: 'Did you mean `{{detail}}`? Spelling and case must match.',
  deeper: '`{{name}}` most likely belongs one level deeper, under `{{detail}}`.',
  shallower: '`{{name}}` most likely belongs farther left, at the same level as `{{detail}}`.',
  elsewhere: "`{{name}}` isn't a field here. It most likely belongs under `{{detail}}`.",
  unknown: "`{{name}}` isn't a field here. Check its spelling and its indentation.",
  quote: 'This value must be a string. Put it in quotes.',
  number: '`{{name}}` must be a whole number, without quotes or a unit.',
  boolean: '`{{name}}` must be `true` or `false`, without quotes.',
  list: '`{{name}}` must be a list. Start each item on its own line, with a dash and a space.',
  map: '`{{name}}` needs `key: value` lines here. Check the dashes, and the space after each colon.',
  single:
    '`{{name}}` takes a single value here. Check its indentation, and quote a value that has a colon or brackets.',
  base64: "The value of `{{name}}` isn't base64. Encode it, or use `stringData` for a Secret's plain text.",
  quantity: "The value of `{{name}}` isn't a quantity. Write sizes like `256Mi` or `1Gi`, and CPU like `500m` or `1`.",
  version: 'Use `apiVersion: {{detail}}` for this kind. Its fields may differ in that version.',
  versionAndSelector:
    "Use `apiVersion: {{detail}}`, and add `spec.selector` with the pod's labels under `matchLabels`.",
  kind: 'This version of Kubernetes has no such kind. It was removed, or its name is wrong.',
  separator:
    'This line repeats a key, so kubectl keeps only its later value. If another object starts here, put a line with `---` above it.',
  typographic: 'YAML treats typographic (curly) quotes as part of the value. Remove them, or use straight quotes.',
  fence: 'This line is a Markdown code fence, so kubectl refuses the file. Keep only the YAML between the fences.',
  heredoc: 'This line is a shell command, so kubectl refuses the file. Keep only the YAML inside its heredoc.',
  indented: 'The whole text is indented, so kubectl refuses it. Move it left until `apiVersion` starts its line.',
  array: 'kubectl refuses an array of objects. Put them under `items`, beside `apiVersion: v1` and `kind: List`.',
  dash: 'This line has `{{detail}}` instead of `---`, so kubectl refuses the file. Type three hyphens.',
  syntax: 'Check the indentation, colons and quotes on this line and on the lines above it.',
  backend: 'Replace `serviceName` and `servicePort` with `service: {name: NAME, port: {number: PORT}}`.',
  pathType: 'Add `pathType: Prefix` to this path, or `pathType: Exact` to match nothing below it.',
  labels: "The pod template's labels must include every label in `spec.selector`.",
  volume: 'The pod has no valid volume with this name under `volumes`.',
  name: 'Use only lowercase letters, digits and dashes in this name.',
  restartPolicy: "Set the pod's `restartPolicy` to one of the values below.",
  choice: '`{{name}}` must be one of the supported values below, with the same case.',
  compose: 'This is a Docker Compose file. To turn it into Kubernetes manifests, run `kompose convert`.',
  template: "This is a Helm template. Open its chart's folder, or paste the output of `helm template`.",
  notObject: "This isn't a Kubernetes object. Each one needs `apiVersion` and `kind`, without indentation.",
  required: '`{{name}}` is required here.',
} as const;
