using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Spof.Model.Json;

/// <summary>
/// Serializes the routes, consumers and jobs of a program as one Base64 value for the cache. Their evidence repeats the same
/// locations, and would make up nine tenths of the cache as plain JSON. Each string or evidence step is therefore written once
/// and then referenced by number. Only the build of the tool that wrote the data can read it.
/// </summary>
internal sealed class PackedEntriesConverter : JsonConverter<ImmutableArray<ProgramEntry>>
{
    private const int NullMarker = 0;
    private const int NewValueMarker = 1;

    /// <summary>The reference number of the first value. Lower numbers are markers.</summary>
    private const int FirstReferenceNumber = 2;

    /// <summary>The typical packed size of one entry, used for the initial buffer capacity.</summary>
    private const int TypicalBytesPerEntry = 400;

    /// <summary>
    /// Caches the packed bytes of each array. An array is serialized twice: in its program's result and in the whole model.
    /// </summary>
    private readonly ConditionalWeakTable<ProgramEntry[], MemoryStream> _packedEntriesCache = [];

    public override void Write(Utf8JsonWriter writer, ImmutableArray<ProgramEntry> value, JsonSerializerOptions options)
    {
        var bytes = _packedEntriesCache.GetValue(ImmutableCollectionsMarshal.AsArray(value)!, Pack);
        writer.WriteBase64StringValue(bytes.GetBuffer().AsSpan(0, (int)bytes.Length));
    }

    private static MemoryStream Pack(ProgramEntry[] entries)
    {
        var bytes = new MemoryStream(entries.Length * TypicalBytesPerEntry);
        using var packer = new EntryPacker(bytes);
        packer.Pack(ImmutableCollectionsMarshal.AsImmutableArray(entries), packer.Pack);
        return bytes;
    }

    public override ImmutableArray<ProgramEntry> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        using var unpacker = new EntryUnpacker(new MemoryStream(reader.GetBytesFromBase64()));
        return unpacker.ReadArray(unpacker.ReadEntry);
    }

    private sealed class EntryPacker(Stream output) : BinaryWriter(output, Encoding.UTF8, leaveOpen: true)
    {
        private readonly Dictionary<object, int> _referenceNumbers = new(ReferenceEqualityComparer.Instance);

        public void Pack<T>(ImmutableArray<T> values, Action<T> pack)
        {
            Write7BitEncodedInt(values.Length);
            foreach (var value in values)
            {
                pack(value);
            }
        }

        public void Pack(ProgramEntry entry)
        {
            Write((byte)entry.Kind);
            Write(entry.Name);
            Pack(entry.Needs, Pack);
            Pack(entry.At);
            Pack(entry.Unknowns, Pack);
            Pack(entry.When, Pack);
            Write(entry.IsRepeated);
            Pack(entry.WritesAt);
        }

        private void Pack(SettingCondition? condition)
        {
            Pack(condition?.Key);
            if (condition is not null)
            {
                Pack(condition.Values, Pack);
                Write(condition.IsOneOf);
                Write(condition.IsEnvironmentVariable);
                Pack(condition.And);
            }
        }

        private void Pack(ProgramEntryDependency dependency)
        {
            Pack(dependency.Dependency);
            Write((byte)dependency.Level);
            Write((byte)dependency.Access);
            Pack(dependency.Reason);
            Pack(dependency.Chain, Pack);
            Pack(dependency.When);

            Pack(dependency.Route);
            Write(dependency.IsOfIntegration);
            Write(dependency.IsFireAndForget);
            Write(dependency.IsForwarded);
            Write(dependency.IsLibraryUse);
            Write(dependency.IsAlternative);
            Write(dependency.EndsProcess);
            Write(dependency.TakesLock);
            Write(dependency.IsFallback);
            Write(dependency.FailsOnTimeout);
        }

        private void Pack(UnknownFact unknown)
        {
            Pack(unknown.What);
            Pack(unknown.Reason);
            Pack(unknown.At);
            Pack(unknown.Client);
            Write(unknown.IsInMissingPackage);
        }

        private void Pack(Evidence? evidence)
        {
            if (WriteReference(evidence))
            {
                Write((byte)evidence.Layer);
                Pack(evidence.At);
                Write(evidence.Text);
                Write((byte)evidence.Basis);
            }
        }

        private void Pack(SourcePosition? position)
        {
            Pack(position?.Path);
            if (position is not null)
            {
                Write7BitEncodedInt(position.Line);
                Write7BitEncodedInt(position.Column);
                Pack(position.InPackage);
            }
        }

        private void Pack(PackagePosition? position)
        {
            Pack(position?.Id);
            if (position is not null)
            {
                Pack(position.Type);
                Write7BitEncodedInt(position.Line);
                Write7BitEncodedInt(position.Column);
            }
        }

        private void Pack(string? text)
        {
            if (WriteReference(text))
            {
                Write(text);
            }
        }

        /// <summary>Writes a marker or a reference number. Returns true if the value is new and must be written next.</summary>
        private bool WriteReference([NotNullWhen(true)] object? value)
        {
            var number = NullMarker;
            if (value is not null)
            {
                number = _referenceNumbers.TryAdd(value, FirstReferenceNumber + _referenceNumbers.Count)
                    ? NewValueMarker
                    : _referenceNumbers[value];
            }
            Write7BitEncodedInt(number);
            return number == NewValueMarker;
        }
    }

    private sealed class EntryUnpacker(Stream input) : BinaryReader(input)
    {
        private readonly List<object?> _values = [];

        public ImmutableArray<T> ReadArray<T>(Func<T> readItem)
        {
            var values = ImmutableArray.CreateBuilder<T>(Read7BitEncodedInt());
            while (values.Count < values.Capacity)
            {
                values.Add(readItem());
            }

            return values.MoveToImmutable();
        }

        public ProgramEntry ReadEntry() =>
            new(
                Kind: (EntryKind)ReadByte(),
                Name: ReadString(),
                Needs: ReadArray(ReadDependency),
                At: ReadEvidence(),
                Unknowns: ReadArray(ReadUnknownFact)
            )
            {
                When = ReadArray(() => ReadCondition()!),
                IsRepeated = ReadBoolean(),
                WritesAt = ReadPosition(),
            };

        private UnknownFact ReadUnknownFact() =>
            new(What: ReadSharedString()!, Reason: ReadSharedString()!, At: ReadPosition())
            {
                Client = ReadSharedString(),
                IsInMissingPackage = ReadBoolean(),
            };

        private SettingCondition? ReadCondition() =>
            ReadSharedString() is { } key
                ? new(key, ReadArray(() => ReadSharedString()!), ReadBoolean())
                {
                    IsEnvironmentVariable = ReadBoolean(),
                    And = ReadCondition(),
                }
                : null;

        private ProgramEntryDependency ReadDependency() =>
            new(
                Dependency: ReadSharedString()!,
                Level: (DependencyStrength)ReadByte(),
                Access: (AccessModes)ReadByte(),
                Reason: ReadSharedString(),
                Chain: ReadArray(() => ReadEvidence()!)
            )
            {
                When = ReadCondition(),
                Route = ReadSharedString(),
                IsOfIntegration = ReadBoolean(),
                IsFireAndForget = ReadBoolean(),
                IsForwarded = ReadBoolean(),
                IsLibraryUse = ReadBoolean(),
                IsAlternative = ReadBoolean(),
                EndsProcess = ReadBoolean(),
                TakesLock = ReadBoolean(),
                IsFallback = ReadBoolean(),
                FailsOnTimeout = ReadBoolean(),
            };

        private Evidence? ReadEvidence() =>
            ReadSharedValue(() =>
                new Evidence((EvidenceLayer)ReadByte(), ReadPosition()!, ReadString(), (PremiseBasis)ReadByte())
            );

        private SourcePosition? ReadPosition() =>
            ReadSharedString() is { } path
                ? new(path, Read7BitEncodedInt(), Read7BitEncodedInt()) { InPackage = ReadPackagePosition() }
                : null;

        private PackagePosition? ReadPackagePosition() =>
            ReadSharedString() is { } id ? new(id, ReadSharedString()!, Read7BitEncodedInt(), Read7BitEncodedInt()) : null;

        private string? ReadSharedString() => ReadSharedValue(ReadString);

        private T? ReadSharedValue<T>(Func<T> read)
            where T : class
        {
            var number = Read7BitEncodedInt();
            if (number != NewValueMarker)
            {
                return number == NullMarker ? null : (T?)_values[number - FirstReferenceNumber];
            }

            // Reserve the slot first, because nested values have higher reference numbers.
            var index = _values.Count;
            _values.Add(null);
            var value = read();
            _values[index] = value;
            return value;
        }
    }
}
