import Testing

@Suite("The command line")
enum CommandLineTests {}
