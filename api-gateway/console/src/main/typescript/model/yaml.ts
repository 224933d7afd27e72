/** Leaves out `metadata.managedFields`, as kubectl does. The text is the gateway's YAML. */
export function withoutManagedFields(yaml: string): string {
  return yaml.replace(/^metadata:\n(?:(?: .*)?\n)*/m, (metadata) =>
    metadata.replace(/^ {2}managedFields:\n(?: {2}[- ] .*\n)*/m, ""),
  );
}
