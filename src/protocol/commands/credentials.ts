/** Finds passwords outside Secrets. Backtracking is bounded, so the time is linear in the length of the text. */
import type { LoggedCommand } from '../index.ts';

/** How the name of a password ends. A bare `key` or `secret` usually names a label or a Secret instead. */
const PASSWORD = String.raw`(?:pass(?:word|wd|phrase)|(?:[_.-]|db|require)pass|_pwd?|(?:_|(?:client|jwt|session)[.-]?)secret)`;
/** The same for generated values, which are never short. */
const TOKEN = String.raw`(?:token|credentials?|(?:api|access|secret|private|encryption)[_.-]?key(?:_base)?|(?<![\w-])secret(?==))`;
/** A variable, code that reads one, a template, a path, a switch, a value that Kubeglass has replaced, or a simulated bootstrap token. */
const HARMLESS = String.raw`\$[({A-Za-z_]|(?:process\.env|os\.environ|[\w.]{0,20}env(?:\.\w{1,9})?[([])|[-<*•=)]|\.{0,2}/[\w.-]{1,40}/|(?:true|false|yes|no|null|placeholder|cGxhY2Vob2xkZXI|hidden-\d{1,9}|[a-z\d]{6}\.[a-z\d]{16})(?![\w-])`;
const valueOf = (minLength: number): string => String.raw`["']{0,4}(?!${HARMLESS})[^\s"'\x60,;[\]{}]{${minLength},200}`;

/** `NAME=VALUE`, `NAME: VALUE` unless it's prose, and `--NAME VALUE`, also as two items of a list. */
const assignments = (name: string, value: string): string[] => [
  String.raw`${name}["']{0,4} {0,40}(?:= {0,4}${value}|: {0,40}(?=["']|\S{200}|\S{1,200} {0,9}(?:$|[#}])|\S{1,200},)${value})`,
  String.raw`(?<![\w-])--[\w.-]{0,60}${name}["']?(?: |, ?|\s{1,80}- )${value}`,
];

const credentials = [
  ...assignments(PASSWORD, valueOf(1)),
  ...assignments(TOKEN, valueOf(8)),
  String.raw`://[^\s:/@"]{0,200}:(?!${HARMLESS})[^\s/@"]{1,500}@`,
  // PHP's define(), and a variable's default in code.
  String.raw`(?:(?:define|get|getenv|fetch)\( ?["']\w{0,60}${PASSWORD}["'],|${PASSWORD} (?:\|\||\?\?)) ?(?=["'])${valueOf(1)}`,
  // An XML element, and Go's MySQL driver.
  String.raw`<password>${valueOf(1)}|:(?!${HARMLESS})[^\s:@]{1,200}@tcp\(`,
  String.raw`authorization["':= ]{1,9}(?:bearer|basic) ${valueOf(8)}|BEGIN [a-z ]{0,20}PRIVATE KEY|(?:identified by|with password) (?=')${valueOf(1)}`,
  String.raw`\b(?:curl\b[^\n|;]{0,200} (?:-u|--user) ?[^\s:]{1,80}:|redis-cli\b[^\n|;]{0,200} -a )${valueOf(1)}`,
].map((source) => new RegExp(source, 'im'));
/** `-P` is the port. */
const MYSQL_PASSWORD = new RegExp(String.raw`\b(?:mysql|mariadb)[^\n|;]{0,200}[ "']-p(?!["'][,\]])${valueOf(1)}`);

const NAME_FIRST = /\bname["']?[:=] ?["']?([\w.-]{1,100})["',\s]{1,80}value["']?[:=] {0,9}/g;
const VALUE_FIRST = /\bvalue["']?: ?([^\s,{}]{1,200})[,\s]{1,80}["']?name["']?: ?["']?([\w.-]{1,100})/g;

/** Whether a text in any format (a command line, YAML, JSON or one inside another) has a password, token or key. */
export function mentionsCredential(text: string): boolean {
  const unescaped = text.replace(/\\+([nrt]?)/g, (_, letter) => (letter ? '\n' : ''));
  const plain = unescaped.replace(NAME_FIRST, '$1=').replace(VALUE_FIRST, '$2=$1');
  return [...credentials, MYSQL_PASSWORD].some((pattern) => pattern.test(plain));
}

/** The same for a log. The lines that were typed are read together, because a manifest may span several. */
export const holdsCredential = (commands: readonly LoggedCommand[]): boolean =>
  mentionsCredential(
    commands.map(({ command }) => ('input' in command ? command.input : JSON.stringify(command))).join('\n'),
  );
