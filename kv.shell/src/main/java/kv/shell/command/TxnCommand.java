package kv.shell.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.client.keys.TxnPreview;
import kv.shell.command.txn.DryRun;
import kv.shell.command.txn.TxnDraft;
import kv.shell.command.txn.TxnText;
import kv.shell.flags.Arguments;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.UserInput;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// The command `txn`, which runs a transaction. It reads three sections, each ended by an empty
/// line: comparisons, operations if all comparisons are true, and operations if not.
@Command(name = "txn", description = {
    "Runs a transaction that it reads line by line: comparisons, an empty line, operations if all"
            + " hold, an empty line, operations if not, an empty line.",
    "Comparisons: value(\"k\") = \"v\", version, create, mod, lease; with =, !=, < or >.",
    "Operations: put, get and del with their arguments."})
final class TxnCommand implements Callable<Integer> {

    private final Kvsh kvsh;

    @Parameters(arity = "0..*", hidden = true)
    private List<String> arguments = List.of();

    @Option(names = {"-i", "--interactive"}, description = "print the name of each section")
    private boolean interactive;

    @Option(names = "--dry-run", description = "show what would happen, without changing anything")
    private boolean dryRun;

    @Option(names = "--yes", description = ConfirmationPrompt.SKIP_HELP)
    private boolean meant;

    /// Each is made when it is first needed, and kept, because picocli takes long to create one.
    private final Map<String, CommandLine> parsers = new HashMap<>();

    TxnCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (!arguments.isEmpty()) {
            throw Kvsh.badArguments("txn command does not accept argument");
        }
        Function<String, Optional<String>> lines = lines();
        List<String> comparisons = new ArrayList<>();
        TxnRequest.Builder request = TxnRequest.newBuilder();
        section("compares:", TxnDraft.PROMPTS.get(0), lines, line -> {
            request.addCompare(comparison(line));
            comparisons.add(line);
        });
        section("success requests (get, put, del):", TxnDraft.PROMPTS.get(1), lines,
                line -> request.addSuccess(operation(line)));
        section("failure requests (get, put, del):", TxnDraft.PROMPTS.get(2), lines,
                line -> request.addFailure(operation(line)));
        if (dryRun) {
            new DryRun(request.build(), comparisons).print(this::call, kvsh.out());
        } else {
            confirmRangeDeletions(request.build());
            kvsh.format().txn(call(request.build()));
        }
        return 0;
    }

    /// Asks as `del` does, about the ranges that the transaction would delete now.
    private void confirmRangeDeletions(TxnRequest request) {
        TxnRequest deletions = TxnRequest.newBuilder().addAllCompare(request.getCompareList())
                .addAllSuccess(rangeDeletions(request.getSuccessList()))
                .addAllFailure(rangeDeletions(request.getFailureList())).build();
        if (!meant && kvsh.interactive()
                && deletions.getSuccessCount() + deletions.getFailureCount() > 0) {
            var detail = new TxnPreview.Detail(DelCommand.SAMPLE, false, false);
            TxnPreview.of(deletions, detail, this::call).steps()
                    .forEach(step -> DelCommand.confirm(kvsh, step.currentKeys()));
        }
    }

    private static List<RequestOp> rangeDeletions(List<RequestOp> operations) {
        return operations.stream()
                .filter(one -> !one.getRequestDeleteRange().getRangeEnd().isEmpty()).toList();
    }

    private TxnResponse call(TxnRequest request) {
        kvsh.checkSize(request);
        return kvsh.connection().call(KvService.class,
                (service, call, reply) -> service.txn(call, request, reply));
    }

    /// Returns the lines of the transaction. At a terminal, the user can change all of them until
    /// the last one is written. In a shell, all are read before the first is parsed: after a
    /// mistake, the others must not run as commands.
    private Function<String, Optional<String>> lines() {
        UserInput input = kvsh.streams().input();
        if (kvsh.streams().source() == Kvsh.Source.COMMAND_LINE) {
            return prompt -> input.line(prompt).map(line -> line.replaceFirst("^\uFEFF", ""));
        }
        Iterator<String> written = input.write(new TxnDraft(this::comparison, this::operation))
                .orElseThrow(this::unfinished).iterator();
        return prompt -> written.hasNext() ? Optional.of(written.next()) : Optional.empty();
    }

    private void section(String title, String prompt, Function<String, Optional<String>> lines,
            Consumer<String> taker) {
        if (interactive && kvsh.streams().source() != Kvsh.Source.TERMINAL) {
            kvsh.streams().out().println(title);
        }
        while (true) {
            String line = lines.apply(prompt).orElseThrow(this::unfinished).strip();
            if (line.isEmpty()) {
                return;
            }
            taker.accept(line);
        }
    }

    private CommandFailure unfinished() {
        return TxnText.invalid(kvsh.streams().source() == Kvsh.Source.TERMINAL
                ? "canceled, nothing was changed" : "EOF");
    }

    private Compare comparison(String line) {
        return TxnText.comparison(line, kvsh.place(), kvsh.streams().input()::expand);
    }

    private RequestOp operation(String line) {
        List<String> words = new ArrayList<>(TxnText.words(line, kvsh.streams().input()::expand));
        if (words.size() < 2) {
            throw TxnText.invalid("invalid txn compare request: " + line);
        }
        String name = words.removeFirst();
        return switch (name) {
            case "put" -> RequestOp.newBuilder()
                    .setRequestPut(parsed(name, PutCommand::new, words).txnRequest()).build();
            case "get" -> RequestOp.newBuilder()
                    .setRequestRange(parsed(name, GetCommand::new, words).request()).build();
            case "del" -> RequestOp.newBuilder()
                    .setRequestDeleteRange(parsed(name, DelCommand::new, words).request()).build();
            default -> throw TxnText.invalid("invalid txn request: " + line);
        };
    }

    private <C> C parsed(String name, Function<Kvsh, C> command, List<String> words) {
        CommandLine line =
                parsers.computeIfAbsent(name, _ -> Arguments.parser(command.apply(kvsh)));
        try {
            line.parseArgs(words.toArray(String[]::new));
            return line.getCommand();
        } catch (ParameterException e) {
            throw TxnText.invalid(e.getMessage());
        }
    }
}
