// The messages of an import or an export name the API's parameters. The pages have fields for them.

/** The labels of the import's options, by parameter. */
export const OPTIONS = {
	secret: 'Keys to store as secrets',
	charset: 'Charset of properties files',
	only: 'Only these applications',
	applications: 'Applications with a hyphen',
};

const REPLACEMENTS = [
	[/Export fewer applications with the parameter 'only'/, 'Export one profile at a time'],
	[/(the) parameter '(secret|only|applications)'/gi, (text, article, name) => `${article} option "${OPTIONS[name]}"`],
	[/Add charset=UTF-8/, `Enter UTF-8 in the option "${OPTIONS.charset}"`],
	[/format=(yaml|json)/, (text, format) => `the format ${format.toUpperCase()}`],
	[/repeat the request without 'plan'/, 'start another dry run'],
	[/The body is empty\..*/, 'The file is empty.'],
	[/, and send it with 'curl[^']*'/, ''],
];

export function inPageWords(message) {
	return REPLACEMENTS.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), message);
}
