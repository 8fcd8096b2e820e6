const types: Readonly<Record<string, string>> = {
  json: 'application/json',
  yaml: 'text/yaml',
  svg: 'image/svg+xml',
  png: 'image/png',
};

/** Downloads a string or a Blob as a file. Only `exportFile` calls this, after checking the content. */
export function saveFile(name: string, content: string | Blob): void {
  const type = types[name.slice(name.lastIndexOf('.') + 1)] ?? 'text/plain';
  const url = URL.createObjectURL(typeof content === 'string' ? new Blob([content], { type }) : content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
