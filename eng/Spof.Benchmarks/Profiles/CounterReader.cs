using System.Buffers.Binary;
using System.Reflection;

namespace Spof.Benchmarks.Profiles;

/// <summary>
/// Decodes the data of a <c>JitInstrumentationData</c> event. Each number is the difference from the previous one of its sort.
/// The format is defined in <c>pgo_formatprocessing.h</c> of dotnet/runtime.
/// </summary>
/// <param name="data">The data of one method.</param>
/// <param name="findType">Returns the type with a runtime handle; null if it is unknown.</param>
/// <param name="findMethod">Returns the method with a runtime handle; null if it is unknown.</param>
internal sealed class CounterReader(byte[] data, Func<long, Type?> findType, Func<long, MethodBase?> findMethod)
{
    /// <summary>The handle that stands for any type or method that cannot be named. An unused sample has the handle 0.</summary>
    private const long UnknownHandle = 1;

    private int _position;
    private long _number;
    private long _type;
    private long _method;

    private enum ValueKind
    {
        None,
        Int32,
        Int64,
        Type,
        Method,
    }

    public List<Counter> ReadAll()
    {
        List<Counter> counters = [];
        long offset = 0;
        long kind = 0;
        long count = 0;
        long detail = 0;
        while (true)
        {
            var changedFields = ReadNumber();
            offset += ReadChange(changedFields, field: 0);
            kind += ReadChange(changedFields, field: 1);
            count += ReadChange(changedFields, field: 2);
            detail += ReadChange(changedFields, field: 3);
            if (kind == 0)
            {
                return counters;
            }

            var valueKind = (ValueKind)(kind & 0xF);
            if (valueKind != ValueKind.None)
            {
                counters.Add(new(offset, kind, detail, [.. Enumerable.Range(0, (int)count).Select(_ => ReadValue(valueKind))]));
            }
        }
    }

    private static object OrUnknown(MemberInfo? member, long handle) => (object?)member ?? (handle == 0 ? 0 : UnknownHandle);

    private static long ExtendSign(int bits, int width) => (bits >> 1) - ((bits & 1) << (width - 1));

    private long ReadChange(long changedFields, int field) => (changedFields & (1 << field)) != 0 ? ReadNumber() : 0;

    private object ReadValue(ValueKind kind)
    {
        switch (kind)
        {
            case ValueKind.Type:
                _type += ReadNumber();
                return OrUnknown(findType(_type), _type);
            case ValueKind.Method:
                _method += ReadNumber();
                return OrUnknown(findMethod(_method), _method);
            default:
                return _number += ReadNumber();
        }
    }

    /// <summary>Reads a signed number, whose first byte gives its length. In a short number, the lowest bit is the sign.</summary>
    private long ReadNumber()
    {
        var bytes = data.AsSpan(_position);
        var (length, number) = bytes[0] switch
        {
            < 0x80 => (1, ExtendSign(bytes[0], width: 7)),
            < 0xC0 => (2, ExtendSign(BinaryPrimitives.ReadUInt16BigEndian(bytes) & 0x3FFF, width: 14)),
            0xC0 => (5, BinaryPrimitives.ReadInt32BigEndian(bytes[1..])),
            _ => (9, BinaryPrimitives.ReadInt64BigEndian(bytes[1..])),
        };
        _position += length;
        return number;
    }
}
