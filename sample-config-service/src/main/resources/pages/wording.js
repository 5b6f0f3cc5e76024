// The messages of an import or an export name the API's parameters. The pages have fields for them.

/**
 * The labels of the import's options, by parameter.
 * @type {Record<string, string>}
 */
export const OPTIONS = {
	secret: 'Keys to store as secrets',
	charset: 'Charset of properties files',
	only: 'Only these applications',
	applications: 'Applications with a hyphen',
};

/** @param {string} message */
export function inPageWords(message) {
	return message
		.replace("Export fewer applications with the parameter 'only'", 'Export one profile at a time')
		.replace(/parameter '(secret|only|applications)'/g, (_, name) => `option "${OPTIONS[name]}"`)
		.replace('Add charset=UTF-8', `Enter UTF-8 in the option "${OPTIONS.charset}"`)
		.replace(/format=(yaml|json)/, (_, format) => `the format ${format.toUpperCase()}`)
		.replace("repeat the request without 'plan'", 'start another dry run')
		.replace(/The body is empty\..*/, 'The file is empty.')
		.replace(/, and send it with 'curl[^']*'/, '');
}
